# %% [markdown]
# # Lesson 11: Windows and late records
#
# *Twenty minutes. You have done lessons [1](01_the_log.ipynb) and [4](04_clocks.ipynb): the log, and clocks that
# differ.*

# %% [markdown]
# ## The situation
#
# The café now has a garden, and the boss wants to know how busy it is: how many orders are taken every ten seconds? So
# a program reads the orders as they arrive, and counts them in **windows**: seconds 0 to 10, seconds 10 to 20, and so
# on. When a window is over, its count goes on a board, and is never changed.
#
# Each order carries the time at which it was taken. But under the old chestnut tree, the waiters' phones have no
# network. Orders from there arrive later, when the waiter is back at the house.

# %%
from faultline.lessons.lesson_11 import lesson
from faultline.lessons.windows import ORDERS, count_orders, draw_orders

# %% [markdown]
# These are the times of all orders, in the order in which they arrive:

# %%
print(*ORDERS)

# %% [markdown]
# ## Your prediction
#
# Five orders were taken in the first ten seconds: 1, 4, 9, 8 and 7. Which count does the board show for them?

# %%
my_guess = ...

# %%
counted = count_orders()
lesson.predicted(my_guess, counted.windows[0].orders, "orders")

# %% [markdown]
# ## The picture
#
# From left to right, you see the orders as they arrive. Their height shows when they were taken. Each band is a window.
# A green line marks the moment at which its count goes on the board. The red crosses are orders that came too late.

# %%
draw_orders(counted)

# %% [markdown]
# How does the program know that a window is over? It does not look at a clock. It looks at the orders: when an order of
# second 12 arrives, second 10 must be over. That is why the last window is still open: no later order has arrived.
#
# This has a great advantage. If the program stops for an hour and then continues, it gets the same counts.
#
# ## Exercise 1: wait for every order
#
# We can let each window wait: it closes only when an order arrives that was taken a given number of seconds after the
# end of the window. This time is called the **grace period**. What is the shortest grace period with which no order is
# late?
#
# <details><summary>A hint</summary>
#
# Find the order that is the most delayed. When it arrives, what is the latest second that the program has seen? And
# when did the window of this order end?
# </details>

# %%
answer = ...  # seconds
lesson.check("none_late", answer)

# %% [markdown]
# ## Exercise 2: in time for the boss
#
# The boss looks at the board when the order of second 21 has arrived. By then, the count of the first window must be on
# the board, and it must include every order of this window that has arrived. Choose a grace period.
#
# <details><summary>A hint</summary>
#
# There is more than one right answer. Which orders of the first window arrive before the order of second 21?
# </details>

# %%
answer = ...  # seconds
lesson.check("in_time", answer)

# %% [markdown]
# ## Exercise 3: too late?
#
# Now you are the program. Windows are ten seconds long, and the grace period is three seconds. An order arrives. You
# know two numbers:
#
# - `taken`: the second at which it was taken
# - `latest`: the latest second of all orders that have arrived, including this one
#
# Return `True` if the order is too late for its window, and `False` if it is counted. We compare your function with a
# real stream program.
#
# <details><summary>A hint</summary>
#
# An order of second 8 belongs to the window from 0 to 10. Which value of `latest` closes this window? In Python,
# `taken // 10` is the number of the window.
# </details>


# %%
def is_late(taken: int, latest: int) -> bool:
    return ...


lesson.check("is_late", is_late)

# %% [markdown]
# ## What you know now
#
# - Records are counted by the time that they carry, not by the time at which they arrive.
# - Time moves with the records. The latest one decides which windows are over.
# - With a longer grace period, counts are more complete, but they come later. You cannot have both.
#
# Kafka Streams, Flink and others can work like this. The program that counted here can also count records in a real
# topic: see `faultline stream --help`. In [lesson 12](12_incidents.ipynb), something has gone wrong, and you have only
# the logs.
#
# **Primary source.** Akidau and others, 2015:
# [The Dataflow Model](https://www.vldb.org/pvldb/vol8/p1792-Akidau.pdf).
