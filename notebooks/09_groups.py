# %% [markdown]
# # Lesson 9: Consumer groups
#
# *Twenty-five minutes. You have done lessons [1](01_the_log.ipynb) and [3](03_retries.ipynb): partitions and
# duplicates.*

# %% [markdown]
# ## The situation
#
# One cook cannot keep up with all the orders, so there are five. They form a **consumer group**: each partition belongs
# to exactly one of them, and together they read everything. So two cooks never work on the same order.
#
# Every three seconds, each cook sends a heartbeat, which is a sign of life, to a broker: the **group coordinator**. If the
# coordinator gets none from a cook for six seconds (Kafka's default is 45), it removes this cook from the group and starts
# a **rebalance**. The others learn about it in the answer to their own next heartbeat, and join the group again.
#
# Then one of the cooks, the **group leader**, assigns the partitions, and the coordinator passes the result on to the
# others. This is Kafka's *classic* protocol, which our cooks use. In the newer one (`group.protocol=consumer`), the
# coordinator assigns the partitions itself.

# %%
import faultline as fl
from faultline.lessons.groups import draw_shares, five_cooks, unread_s
from faultline.lessons.lesson_09 import lesson
from faultline.lessons.show import questions

# %% [markdown]
# ## Your prediction
#
# The topic has ten partitions. At second 10, `cook5` dies. For how many seconds are its partitions not read?

# %%
my_guess = ...

# %%
run = fl.run(five_cooks(partitions=10))
lesson.predicted(my_guess, round(unread_s(run), 1), "seconds")

# %% [markdown]
# The six seconds begin with the last heartbeat, which came up to three seconds before the death. Then it takes up to
# three more seconds until the others know. So it can be anything between three and nine seconds. Our cooks
# send their heartbeats almost in step, so the others know within a second.
#
# ## The picture
#
# Each row is a partition, and the colour shows which cook reads it. The dotted line is the moment at which `cook5`
# dies.

# %%
draw_shares(run)

# %% [markdown]
# The orders in the white gap are not lost. They wait in the log.
#
# Some other rows change their colour, too, although their cook is fine: the group leader assigns all partitions again.
#
# ## Exercise 1: fair shares
#
# In the picture, some cooks have more to do than others at the end. Find a number of partitions with which all cooks
# have the same number of partitions, **both** while there are five cooks **and** when there are four.
#
# <details><summary>A hint</summary>
#
# No cook gets half a partition.
# </details>

# %%
answer = ...  # a number of partitions
lesson.check("partitions", answer)

# %% [markdown]
# ## Where does the next cook start?
#
# A cook who takes over a partition must know which orders are done. So each cook tells the broker from time to time: "I
# am done up to here." This is called a **commit**. It is just an offset, which the broker remembers for the group.
#
# So for each order, a cook has to do two things: cook it, and commit it. The cook may die between the two.
#
# ## Exercise 2: commit before or after?
#
# There are six orders, 0 to 5, and two programs for cooks:
#
# - `"commit, then cook"`
# - `"cook, then commit"`
#
# The first cook dies at order 3, after the first of the two steps and before the second. The second cook continues from
# the last commit. What happens to order 3? Is it `"lost"`, is it cooked `"twice"`, or is everything `"fine"`?
#
# <details><summary>A hint</summary>
#
# For each program, write down which commit the broker has, and which dishes are ready, when the first cook dies.
# </details>

# %%
answer = {
    "commit, then cook": ...,
    "cook, then commit": ...,
}
lesson.check("fate", answer)

# %% [markdown]
# ## Exercise 3: exactly once
#
# Now the cooks cook first, and commit only after every third order, because that is faster. After an accident, up to
# three orders are **reprocessed**: the next cook reads them again.
#
# But the finished dishes are on the counter, and each dish is labelled with the offset of its order. Before cooking, a
# cook can look at the last dish. Write the function that decides whether to cook:
#
# - `order` is the offset of the order that has just arrived
# - `last_dish` is the offset on the last finished dish, or `-1` if there is none yet
#
# Return `True` or `False`. We run your function with a running broker. In six runs, the first cook dies at a different
# order each time.
#
# <details><summary>A hint</summary>
#
# Orders 0, 1 and 2 are on the counter, but there has been no commit. Which orders does the second cook read, and which
# of them still have to be cooked?
# </details>


# %%
def should_cook(order: int, last_dish: int) -> bool:
    return ...


lesson.check("should_cook", should_cook)

# %% [markdown]
# ## Watch it happen
#
# The playground has these questions for this lesson. Guess first, and then watch the cluster.
#
# - Do two groups both get a record?
# - Where does a new group start?
# - Can a group read records again?
# - What if a consumer polls too rarely?
# - Why do offsets grow by two?

# %% tags=["varies"]
questions(lesson=9)

# %% [markdown]
# ## What you know now
#
# - In a group, each partition belongs to one consumer. If there are more consumers than partitions, some of them have
#   nothing to do.
# - If you commit first, an accident may lose work. If you do the work first, it may be done twice.
# - Work can be done exactly once if its result records how far the work has come.
# - If some consumers have nothing to do, a share group, Kafka's queue, may be the better choice: see
#   [lesson 13](13_queues.ipynb).
#
# In [lesson 10](10_layouts.ipynb), you decide where the replicas are.
#
# **Primary source.** The problems of the classic group protocol, and the design of its successor, are in
# [KIP-848](https://cwiki.apache.org/confluence/display/KAFKA/KIP-848%3A+The+Next+Generation+of+the+Consumer+Rebalance+Protocol).
