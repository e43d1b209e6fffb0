# %% [markdown]
# # Lesson 4: Clocks and causes
#
# *Twenty-five minutes. You have done lessons [1](01_the_log.ipynb) to [3](03_retries.ipynb): brokers, acks and
# consumers.*

# %% [markdown]
# ## The situation
#
# Ann orders tea. A tenth of a second later, Bob orders cake. There is only one tea left, and only one cake, so
# everybody wants to know: who was first?
#
# Each order carries a **timestamp**, which says when it was sent. So we sort the orders by timestamp, and the question
# is answered. Or is it?
#
# A timestamp comes from the clock of the sender's computer. Ann's clock is three seconds fast, and nobody has noticed.

# %%
import faultline as fl
from faultline.lessons.happened_before import WORDS, draw_moments, first_by_timestamp, moments, order_day
from faultline.lessons.lesson_04 import lesson

# %% [markdown]
# ## Your prediction
#
# Who comes first if we sort by timestamp, `"Ann"` or `"Bob"`?

# %%
my_guess = ...

# %%
run = fl.run(order_day(clock_ahead_ms=3000))
lesson.predicted(my_guess, first_by_timestamp(run))

# %% [markdown]
# The clocks of different computers never agree exactly. Good ones differ by a few milliseconds, and a lot can happen in
# that time.
#
# ## The picture
#
# There is a better way to decide what came first: look at who could have **known** about what. Here is the same moment,
# with everything that happened. Time runs from left to right, and each arrow is a message. Messages take 0.2 seconds
# here.

# %%
for letter, words in WORDS.items():
    print(f"{letter}: {words}")
draw_moments(moments(run))

# %% [markdown]
# Put your finger on A and follow the lines to the right. You may follow a grey line, because a computer remembers what
# it did before. You may also follow an arrow, because a message carries information to its receiver. A may have
# influenced every event that you can reach.
#
# - If there is a path from one event to another, the first happened **before** the second. No clock is needed.
# - If there is no path between them in either direction, they are **concurrent**: neither can have caused the other.
#
# ## Exercise 1: before, after or concurrent?
#
# For each pair, write how the first event relates to the second: `"before"`, `"after"` or `"concurrent"`.
#
# <details><summary>A hint</summary>
#
# Ignore the time axis below the picture, and only look for paths. A path may lead through the broker, even if Ann and
# Bob never talk to each other.
# </details>

# %%
answer = {
    "A D": ...,
    "A F": ...,
    "E C": ...,
    "F B": ...,
    "F H": ...,
}
lesson.check("pairs", answer)

# %% [markdown]
# ## Exercise 2: written before it was sent
#
# The broker's clock is correct. By how many milliseconds must Ann's clock be ahead, so that according to the
# timestamps, the broker wrote the tea **before** Ann sent it? A negative number means that her clock is behind.
#
# <details><summary>A hint</summary>
#
# In the picture, how much later than A is B?
# </details>

# %%
answer = ...  # milliseconds
lesson.check("jump", answer)

# %% [markdown]
# ## Exercise 3: a clock that only counts
#
# Can we give each event a number, so that every event that happened before it has a smaller one? Leslie Lamport found a
# way in 1978:
#
# - Each process has a counter, which starts at 0.
# - For each event of its own, the process adds 1, and the event gets this number.
# - Each message carries the number of the event that sent it.
# - When a message arrives, the process knows two numbers: `mine`, its current counter, and `theirs`, the number in the
#   message. It needs a new number for this event.
#
# Write the function that returns the new number.
#
# <details><summary>A hint</summary>
#
# The new number must be larger than that of the last event in this process. It must also be larger than that of the
# event that sent the message.
# </details>


# %%
def receive(mine: int, theirs: int) -> int:
    return ...


lesson.check("receive", receive)

# %% [markdown]
# ## What you know now
#
# - Timestamps from different computers do not show what came first.
# - "Before" means that a path leads from one event to the other. Events without a path between them are concurrent.
# - Lamport's counters grow along each path. But be careful: a smaller number alone does not prove that there is a path.
#
# That is one reason why Kafka orders records by offsets, not by time. In [lesson 5](05_disks.ipynb), it is the disk
# that does not tell the truth.
#
# **Primary source.** Leslie Lamport, 1978:
# [Time, Clocks, and the Ordering of Events in a Distributed System](https://lamport.azurewebsites.net/pubs/time-clocks.pdf).
