# %% [markdown]
# # Lesson 8: Elections
#
# *Twenty-five minutes. You have done [lesson 7](07_replicas.ipynb): leaders, followers and epochs.*

# %% [markdown]
# ## The situation
#
# The leader is dead. Who takes over? The others can only send messages, which may be late or get lost. If two brokers
# both believe that they are the leader, both write at the same offset, and there are two different logs.
#
# So they vote:
#
# - Each attempt to find a leader has a number, the **epoch**.
# - A broker that wants to lead becomes a candidate, votes for itself, and asks the others for their votes.
# - No broker votes twice in one epoch.
# - A voter rejects a candidate whose log is older than its own.
# - A candidate with enough votes is the leader of this epoch.
#
# These are the election rules of **Raft**, which calls an epoch a *term*. Kafka's brokers use a variant, KRaft, to elect
# their active **controller**. The controller then decides which broker leads which partition. Each partition counts its
# own leaders, with its *leader epoch*.
#
# Why reject an older log? The controller writes its decisions to a log, and the other voters copy it. With three voters,
# a decision is final once two have it. Suppose that `b1` and `b2` have a decision, `b3` has missed it, and `b1` dies.
# Followers make their logs equal to the leader's, so if `b3` won, `b2` would have to delete a final decision. But `b3`
# needs the vote of `b2`, and `b2` rejects it. Only `b2` can win, and the decision survives.
#
# A log is older if its last record has a lower epoch, or if that epoch is the same and the log is shorter.
#
# But first, the death of a leader must be noticed. Each broker regularly sends a sign of life, called a **heartbeat**,
# to the controller. If the controller gets none for `broker.session.timeout.ms`, it considers the broker dead, and
# chooses another leader for its partitions.

# %%
import faultline as fl
from faultline.lessons.lesson_08 import lesson, one_accident
from faultline.lessons.show import draw, questions
from faultline.lessons.votes import BEGINNING, steps

# %% [markdown]
# ## Your prediction
#
# This timeout is 9 seconds here, which is Kafka's default. The leader of our partition, `b1`, dies. For how many
# seconds are there no acks?

# %%
my_guess = ...

# %%
run = fl.run(one_accident("kill", session_timeout_ms=9000))
lesson.predicted(my_guess, round(run.account["p1"]["longest_silence_ms"] / 1000), "seconds")

# %% [markdown]
# It takes longer than 9 seconds. On this day `b1` led the partition **and** was the controller. So three things happen,
# one after the other:
#
# 1. The others notice that the controller is missing, and elect a new one. That takes about two seconds.
# 2. The new controller does not know when `b1` sent its last heartbeat. So it waits for the full 9 seconds, and
#    up to a second more, because it only looks for silent brokers about once a second.
# 3. It considers `b1` dead, and another broker becomes the leader. The producer finds the new leader within a second.
#
# On another day, the controller may be a broker that survives. Then the first step is not needed:

# %%
other_day = fl.run(one_accident("kill", session_timeout_ms=9000), seed=2)
print(round(other_day.account["p1"]["longest_silence_ms"] / 1000), "seconds")

# %% [markdown]
# ## The picture

# %%
draw(run, "replicas")

# %% [markdown]
# In the grey band `b1` is dead. Where the lines are flat, no orders are written: this is a **stall**. Then another broker
# leads, and all the waiting orders arrive at once.
#
# ## Exercise 1: how many votes are enough?
#
# There are `brokers` brokers, and a candidate has `votes` votes. Does it win? Return `True` or `False`. There must
# never be two winners. But if some brokers are dead, the others should still be able to elect a leader whenever that is
# safe.
#
# <details><summary>A hint</summary>
#
# No broker votes twice. If two candidates both win, how many votes must there be?
# </details>


# %%
def wins(votes: int, brokers: int) -> bool:
    return ...


lesson.check("wins", wins)

# %% [markdown]
# ## Exercise 2: a broker that forgets
#
# Your rule is right, and yet there can be two leaders in one epoch, if a broker **forgets** that it has voted. Suppose
# that the brokers keep their votes only in memory, and one of them restarts.
#
# Write down how this leads to two leaders, step by step. There are three brokers, and you may use at most seven steps.
# These are the steps, for any of the three brokers:
#
# - `"b1 stands"`: it becomes a candidate and votes for itself
# - `"b3 votes for b1"`
# - `"b1 leads"`: it becomes the leader, because it has enough votes
# - `"b3 restarts"`: it forgets its vote, and the votes that it got
#
# At the beginning, these steps are possible:

# %%
for step, after in steps(BEGINNING):
    print(step)

# %% [markdown]
# <details><summary>A hint</summary>
#
# Each of the two candidates has its own vote, and needs one more. There is only one broker left to ask.
# </details>

# %%
answer = ...  # as in ["b1 stands", "b2 votes for b1"]
lesson.check("two_leaders", answer)

# %% [markdown]
# ## Exercise 3: dead, or only slow?
#
# A broker that does not answer may be dead. But it may also be busy for a moment, and answer again soon. From the
# outside, both look the same.
#
# Choose `broker.session.timeout.ms` so that
#
# - a leader that is frozen for 1.5 seconds remains the leader, and
# - acks resume within 6.5 seconds after a leader has really died.
#
# <details><summary>A hint</summary>
#
# `b1` may be the controller again. After your prediction above, you saw how much time that adds to the timeout.
# </details>

# %%
answer = ...  # milliseconds
lesson.check("timeout", answer)

# %% [markdown]
# ## Watch it happen
#
# The playground has these questions for this lesson. Guess first, and then watch the cluster.
#
# - The leader dies
# - Is one bootstrap server enough?

# %% tags=["varies"]
questions(lesson=8)

# %% [markdown]
# ## What you know now
#
# - A candidate needs more than half of the votes. Two candidates cannot both have that, because any two majorities
#   share a voter.
# - In Raft, a voter rejects a candidate with an older log. Every majority includes a voter that has a given final
#   decision, so the winner has it, too.
# - A vote must be on the disk before it is sent.
# - Nobody can tell a dead computer from a slow one. A timeout is a guess, and you choose which mistake you prefer:
#   waiting too long, or replacing a leader that is alive.
#
# In [lesson 9](09_groups.ipynb), consumers share their work, and one of them dies.
#
# **Primary source.** The rule about older logs is in section 5.4.1 of the Raft paper, by Diego Ongaro and John Ousterhout:
# [In Search of an Understandable Consensus Algorithm](https://raft.github.io/raft.pdf).
