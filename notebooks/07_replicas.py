# %% [markdown]
# # Lesson 7: Replicas and the high watermark
#
# *Thirty minutes. You have done lessons [1](01_the_log.ipynb) and [2](02_acks.ipynb). [Lesson
# 6](06_model_checker.ipynb) helps, too.*

# %% [markdown]
# ## The situation
#
# One broker is not enough for the café any more, because nobody can order when it is down. Now there are three: `b1`,
# `b2` and `b3`. Each of them has a copy of the log, called a **replica**. The number of replicas, here three, is
# the **replication factor**.
#
# If each broker accepted orders for its own replica, the replicas would soon differ. So one broker is the **leader**.
# Producers send their orders to the leader. The other two, the **followers**, copy the log from it, record by record.
# When the leader dies, one of the followers takes over.
#
# `acks` decides when the leader sends the ack to the producer:
#
# - `acks=1`: as soon as the leader itself has the order
# - `acks=all`: when all replicas that are in sync have it, too
#
# A replica is **in sync** while it keeps up with the leader. Kafka calls the set of in-sync replicas the **ISR**. A replica
# that is cut off, dead or too slow is removed from the ISR after a while, and added again when it has caught up. So a
# broken broker does not stop the others for ever. But the ISR can shrink until only the leader is left.
# `min.insync.replicas` is the minimum size of the ISR, including the leader. If the ISR is smaller, the leader rejects
# orders with `acks=all`.

# %%
import faultline as fl
from faultline.lessons.lesson_07 import lesson, three_brokers
from faultline.lessons.show import by_hand, draw, questions

# %% [markdown]
# ## Your prediction
#
# On this day there are a hundred orders per second, with `acks=1`, and `b1` is the leader. At some point, the network
# cuts `b1` off from the other two brokers, but producers can still reach it. One second later, `b1` dies. When it comes
# back, it is a follower. To keep the day short, a silent broker is replaced after 3 seconds instead of Kafka's 9
# (`broker.session.timeout.ms`).
#
# How many acknowledged orders are lost in the end? Write a number.

# %%
my_guess = ...

# %%
run = fl.run(three_brokers(acks="1"))
lesson.predicted(my_guess, run.account["p1"]["lost"], "acknowledged orders")

# %% [markdown]
# ## The picture
#
# Each line shows the end of one broker's log.

# %%
draw(run, "replicas")

# %% [markdown]
# Where the dark bar at the top begins, `b1` is cut off. In the grey band it is dead. In between, it still writes orders and
# sends acks: that is the line that rises alone, in the red box. The others do not get these orders, so the dotted high
# watermark stays below them. After a few seconds without a message from `b1`, one of the others takes over, and the orders
# in the red box are lost. When `b1` comes back, it finds that its log differs from that of the new leader, and
# deletes the records that only it had.
#
# ## Hands on
#
# These are the same three brokers, just before the accidents. Kill one, then another, and watch which broker leads, and
# how far consumers may read.

# %% tags=["varies"]
by_hand(three_brokers(acks="all"), at_s=6)

# %% [markdown]
# ## Exercise 1: settings for three brokers
#
# The same accidents happen again. Find settings so that no acknowledged order is lost, **and** acks resume within 8
# seconds after the death of `b1`.
#
# | setting | meaning |
# |---|---|
# | `acks` | `"all"`, `"1"` or `"0"` |
# | `min.insync.replicas` | with `acks=all`: the smallest ISR with which the leader accepts new orders |
#
# <details><summary>A hint</summary>
#
# How many brokers are left when one is dead?
# </details>

# %%
answer = {"acks": ..., "min.insync.replicas": ...}
lesson.check("settings", answer)

# %% [markdown]
# ## Exercise 2: how far may consumers read?
#
# A consumer reads from the leader. Suppose that it reads a record that only the leader has, and then the leader dies.
# Now the consumer has seen an order that no longer exists.
#
# So the leader shows only a part of its log. It knows how long each replica is. Your function gets these lengths,
# beginning with the leader's: `[5, 3, 4]` means that the leader has 5 records, and the followers have 3 and 4. Return
# how many records consumers may read.
#
# Any of the three may be the next leader. We test your rule in every state of a small model.
#
# <details><summary>A hint</summary>
#
# Which records are certain to survive, whichever broker takes over?
# </details>


# %%
def may_read(ends: list[int]) -> int:
    return ...


lesson.check("may_read", may_read)

# %% [markdown]
# ## Exercise 3: what to delete
#
# Leaders are numbered 1, 2, 3 and so on. Kafka calls this number the **epoch**. Each record carries the number of the
# leader that wrote it, so a log looks like this: `[1, 1, 2]`. If two logs have the same number at the same offset, they
# have the same record there.
#
# A broker comes back and learns that there is a new leader. Its own log is `mine`, and the leader's log is `leaders`.
# How many records may it keep, counted from the beginning? It deletes the rest, and then copies the missing records
# from the leader.
#
# If it keeps too many, the replicas differ. If it keeps too few, and the leader dies before everything is copied again,
# records are lost.
#
# <details><summary>A hint</summary>
#
# Write both logs below each other: `[1, 1, 2]` and `[1, 1, 3, 3]`. Where do they begin to differ?
# </details>


# %%
def keep(mine: list[int], leaders: list[int]) -> int:
    return ...


lesson.check("keep", keep)

# %% [markdown]
# ## Watch it happen
#
# The playground has these questions for this lesson. Guess first, and then watch the cluster.
#
# - Partition or replica: which is a copy?
# - Two of three brokers die
# - One follower freezes
# - The same cut, with acks=all

# %% tags=["varies"]
questions(lesson=7)

# %% [markdown]
# ## What you know now
#
# - With `acks=all`, an ack means that the whole ISR has the record, and `min.insync.replicas` says how large the ISR
#   must be.
# - Consumers read only up to the **high watermark**. Every replica that may become the leader has all records up to
#   there.
# - A broker that comes back keeps the beginning that its log shares with the leader's, and copies the rest.
#
# But who decides which broker leads? That is the topic of [lesson 8](08_elections.ipynb).
#
# **Primary source.** Kafka's replicas have compared their logs by leader epoch since
# [KIP-101](https://cwiki.apache.org/confluence/display/KAFKA/KIP-101+-+Alter+Replication+Protocol+to+use+Leader+Epoch+rather+than+High+Watermark+for+Truncation).
