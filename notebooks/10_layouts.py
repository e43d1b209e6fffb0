# %% [markdown]
# # Lesson 10: Layouts and failures
#
# *Twenty-five minutes. You have done [lesson 7](07_replicas.ipynb): replicas and `min.insync.replicas`.*

# %% [markdown]
# ## The situation
#
# The café has become a chain with six brokers. They are in three cabinets, called **racks**, with two brokers in each.
# Each rack has a single plug. If a rack loses power, both of its brokers are down.

# %%
from faultline.lessons.layouts import BEFORE, draw_layout, score, stopped
from faultline.lessons.lesson_10 import lesson
from faultline.lessons.show import questions

# %% [markdown]
# The topic `orders` has six partitions, and a replication factor of three. A **layout** says which brokers have the
# replicas of each partition:

# %%
for partition, replicas in BEFORE.items():
    print(f"partition {partition} is on brokers {replicas}")

# %%
draw_layout(BEFORE)

# %% [markdown]
# Each row is a partition. The dark box is the leader, and the light ones are followers.
#
# With `acks=all` and `min.insync.replicas=2`, a partition accepts new orders as long as at least **two** of its three
# replicas are up.
#
# ## Your prediction
#
# Rack a has no power, so brokers 1 and 2 are down. How many of the six partitions cannot accept new orders now?

# %%
my_guess = ...

# %%
without_a = stopped(BEFORE, rack="a")
lesson.predicted(my_guess, len(without_a), "of six partitions")

# %% [markdown]
# ## The picture

# %%
draw_layout(BEFORE, down=(1, 2))

# %% [markdown]
# Look for rows with only one blue box.
#
# ## Exercise 1: the worst two
#
# Now all racks have power, but two brokers fail at the same time. Which two brokers stop the most partitions?
#
# <details><summary>A hint</summary>
#
# A partition stops when it loses two of its replicas. Look for two columns that have boxes in the same row, in more
# than one row.
# </details>

# %%
answer = ...  # two brokers, for example [1, 2]
lesson.check("two_brokers", answer)

# %% [markdown]
# ## Exercise 2: any rack may fail
#
# Change the layout so that **any one rack** may lose power, and all partitions still accept orders. To move a replica,
# all of its data must be copied to another broker, which takes hours. So move at most three replicas.
#
# <details><summary>A hint</summary>
#
# Which rows have two boxes in the same rack? Only these rows need a change.
# </details>

# %%
answer = {
    0: [1, 2, 3],
    1: [2, 4, 6],
    2: [3, 6, 1],
    3: [4, 3, 5],
    4: [5, 1, 4],
    5: [6, 5, 2],
}
lesson.check("any_rack", answer)

# %% [markdown]
# ## Exercise 3: three fires
#
# Three of the six brokers are destroyed at the same time, and all their data is lost for good. There are 20 ways to choose
# three of six brokers. If all three replicas of a partition are lost, its orders are lost.
#
# In how many of the 20 cases does that happen with the layout from above?

# %%
score(BEFORE)["loss"]["losing"]

# %% [markdown]
# Find a layout for which it happens in at most **two** of the 20 cases. You may move as many replicas as you like.
#
# <details><summary>A hint</summary>
#
# If each partition has a different group of three brokers, there are six groups, and six ways to lose one. Does each
# partition need a group of its own?
# </details>

# %%
answer = {
    0: ...,  # three brokers, for example [1, 2, 3]
    1: ...,
    2: ...,
    3: ...,
    4: ...,
    5: ...,
}
lesson.check("three_fires", answer)

# %% [markdown]
# ## Watch it happen
#
# The playground has these questions for this lesson. Guess first, and then watch the cluster.
#
# - Why does a new broker get no partitions?
# - Three replicas, one power line

# %% tags=["varies"]
questions(lesson=10)

# %% [markdown]
# ## What you know now
#
# - Replicas only help if they do not fail together. So those of a partition belong in different racks.
# - Moving data is expensive. A good plan moves only what it must.
# - With few groups of brokers, a loss is less likely, but larger when it happens.
#
# The program that checked your answers can also read the layout of a real cluster: see `faultline layout score --help`.
# In [lesson 11](11_windows.ipynb), a program counts records, and some of them are late.
#
# **Primary source.** Cidon and others, 2013:
# [Copysets: Reducing the Frequency of Data Loss in Cloud Storage](https://www.usenix.org/conference/atc13/technical-sessions/presentation/cidon).
