# %% [markdown]
# # Lesson 12: After an outage
#
# *Twenty minutes. You have done [lesson 7](07_replicas.ipynb): replicas, and what an ack guarantees.*

# %% [markdown]
# ## The situation
#
# The phone rings. This café has three brokers, and this morning one of them failed. It came back, and everything
# seemed fine. But 900 orders are missing, and for each of them the till had printed “written”.

# %%
from faultline.lessons.lesson_12 import facts, lesson, lost_in, morning, power_fails_with_kafka
from faultline.lessons.show import questions

# %% [markdown]
# Nobody saw what happened. All you have is three files. This is what they say:

# %%
facts()

# %% [markdown]
# The **controller** notices when a broker does not respond any more. Then another broker becomes the leader of the
# topic `orders`.
#
# The third file has the settings of the till. One of them is `acks=1`: the till gets its ack as soon as the leader has
# the order.
#
# ## Your prediction
#
# The owner says: “The broker died, and the orders were lost with it.” We can simulate that. There are ten orders per
# second. How many orders are lost?

# %%
my_guess = ...

# %%
lesson.predicted(my_guess, lost_in(morning("died")), "orders")

# %% [markdown]
# The other two brokers copy each order within milliseconds. When a broker simply dies, there is hardly anything that
# only it had.
#
# So the owner's theory is wrong. It fits the log, but not the damage. **A theory must also explain how much is missing.**
#
# ## Exercise 1: three theories
#
# Which of these theories lose orders?
#
# - `"died"`: broker 1 died, and came back with an empty disk.
# - `"cut off"`: the network between broker 1 and the others was broken, but the till could still reach broker 1.
# - `"tired"`: broker 1 was frozen for four seconds.
#
# <details><summary>A hint</summary>
#
# With `acks=1`, the till trusts the leader alone. When does a broker believe that it is the leader, while no other
# broker copies its orders?
# </details>

# %%
answer = ...  # one or more, as in ["died", "tired"]
lesson.check("stories", answer)

# %% [markdown]
# ## Exercise 2: how long?
#
# The café is missing 900 orders. For how many seconds was the broker cut off?

# %%
answer = ...  # seconds
lesson.check("how_long", answer)

# %% [markdown]
# Now look at the logs again. The time between the first and the last line should be about as long. If it were much
# shorter, this theory would be wrong, too.
#
# ## Exercise 3: never again
#
# Change the settings of the till so that no order is lost on such a morning. You may set `acks` and
# `metadata.max.age.ms`. The latter says after how many milliseconds the till asks again which broker leads.

# %%
answer = {"acks": ...}
lesson.check("prevents", answer)

# %% [markdown]
# ## Does Apache Kafka do the same?
#
# All brokers in these lessons are Faultline's own program, with the rules of Kafka 4.4. You may wonder whether Apache
# Kafka itself would lose orders, too. It can run in the same simulated world. So let us repeat the power failure of [lesson
# 2](02_acks.ipynb) with both. This takes about fifteen seconds.

# %% tags=["varies"]
power_fails_with_kafka()

# %% [markdown]
# The numbers differ a little, because the two programs need different times to start. But the reason is the same: `acks`
# says how many brokers must have an order, not that it is on a disk.
#
# ## Watch it happen
#
# The playground has a question for this lesson. Guess first, and then watch the cluster.
#
# - The leader is cut off

# %% tags=["varies"]
questions(lesson=12)

# %% [markdown]
# ## What you know now
#
# - A line in a log is not always the cause. It only shows what a program noticed.
# - To find the right theory, ask how much is missing, and what did *not* happen.
# - You can trust a cause if you can reproduce the damage with it, and if a setting prevents it.
#
# The program can do this with real logs, too: `faultline reproduce lost FILES --amount 90s`.
# [Lesson 13](13_queues.ipynb) turns a topic into a queue of jobs.
#
# **Primary source.** Yuan and others studied 198 real failures for
# [Simple Testing Can Prevent Most Critical Failures](https://www.usenix.org/conference/osdi14/technical-sessions/presentation/yuan).
