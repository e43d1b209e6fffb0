# %% [markdown]
# # Lesson 13: Share groups, Kafka's queues
#
# *Twenty minutes. You have done lesson [9](09_groups.ipynb): consumer groups.*

# %% [markdown]
# ## The situation
#
# The restaurant has two printers for orders, which are two partitions. On Friday evening there are 35 orders per second,
# and a cook needs a tenth of a second for each. So the boss calls five cooks.
#
# They form a consumer group, as in [lesson 9](09_groups.ipynb).

# %%
from faultline.lessons.lesson_13 import lesson
from faultline.lessons.queues import draw_waiting, evening

# %% [markdown]
# ## Your prediction
#
# The kitchen is open for 20 seconds. How many orders are still waiting for their dish when it closes?

# %%
my_guess = ...

# %%
group = evening("group", per_second=35, cooks=5)
lesson.predicted(my_guess, group.waiting(), "orders")

# %% [markdown]
# In a group, each partition belongs to one cook. With two partitions, two cooks work, and three watch them.
#
# ## Take the next one
#
# A **queue** works like the counter of a bakery: whoever has time takes the next order. The broker remembers which cook
# has which order. It does not give the order to anybody else, unless the cook takes too long. When the dish is
# ready, the cook **accepts** the order, and it is done.
#
# Kafka's queue is called a **share group**, and each cook in it is a **share consumer**. Topic and partitions stay as they
# are. Only the way in which the cooks ask for orders is different.

# %%
queue = evening("queue", per_second=35, cooks=5)
draw_waiting({"consumer group": group, "share group": queue})

# %% [markdown]
# ## Exercise 1: how many cooks?
#
# Five cooks are more than the share group needs. What is the smallest number of cooks with which no order waits for more than
# two seconds?
#
# <details><summary>A hint</summary>
#
# There are 35 orders per second. How many dishes does one cook make in a second?
# </details>

# %%
answer = ...  # a number of cooks
lesson.check("cooks", answer)

# %% [markdown]
# ## A cook falls asleep
#
# On Sunday there are roasts. Each takes one second, and two are ordered per second. There are four cooks. One
# of them falls asleep over an order, for 15 seconds.
#
# The broker cannot see whether a cook is slow or asleep. It only has a clock: a cook who has not said anything for some
# time loses the order, and another cook gets it. This time is the setting `group.share.record.lock.duration.ms`.
#
# ## Exercise 2: how much patience?
#
# Choose the time in milliseconds, so that
#
# - only the order of the sleeping cook is given to a second cook, and
# - no order waits for more than six seconds.
#
# <details><summary>A hint</summary>
#
# With too little patience, the broker takes orders from cooks who are working. With too much, a guest waits for a cook
# who is asleep.
# </details>

# %%
answer = ...  # milliseconds
lesson.check("lock", answer)

# %% [markdown]
# ## Exercise 3: when is a share group the better choice?
#
# Here are three kitchens. For each, choose `"group"` for a consumer group, or `"queue"` for a share group:
#
# - `"ten cooks"`: two printers, 35 orders per second, and ten cooks. No order may wait for more than two seconds.
# - `"one printer"`: 15 orders per second, and two cooks. No order may wait for more than two seconds.
# - `"changed orders"`: two printers, four orders per second, and four cooks. One of them is new and needs three times as
#   long. But guests change their minds: a later order may replace an earlier one from the same printer. So the dishes of
#   each printer must be ready in the order in which they were ordered.
#
# <details><summary>A hint</summary>
#
# Two orders from one printer are given to two cooks, and the first one is slow. Which dish is ready first?
# </details>

# %%
answer = {
    "ten cooks": ...,
    "one printer": ...,
    "changed orders": ...,
}
lesson.check("better", answer)

# %% [markdown]
# ## What you know now
#
# - In a consumer group, a partition has one consumer, and its records are processed in order. In a share group, several
#   share consumers can read one partition, and records overtake each other.
# - A share group is the better choice if each record is a job of its own, above all if some jobs take long. A consumer
#   group is better if the order matters.
# - A share group only helps if there are more share consumers than partitions. Otherwise, Kafka gives each partition to
#   one of them.
# - A share group guarantees "at least once", like a consumer group that commits after the work: a share consumer that is
#   too slow does not know that another one has its record.
#
# The scenario `work-queue.json` shows a share group whose share consumers and brokers die.
# In the last project, you write a replicated log of your own: `python -m faultline.project new mylog`.
#
# **Primary source.** The design of share groups is
# [KIP-932: Queues for Kafka](https://cwiki.apache.org/confluence/display/KAFKA/KIP-932%3A+Queues+for+Kafka).
