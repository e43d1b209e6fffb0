# %% [markdown]
# # Lesson 6: A model checker
#
# *Twenty-five minutes. You need a little Python, but none of the earlier lessons.*

# %% [markdown]
# ## The situation
#
# Three friends want to go out for dinner, but only together, because nobody wants to sit in the restaurant alone. They
# cannot talk to each other. They can only write letters to Ann. So they agree on these rules:
#
# - Each friend thinks about it. A friend who wants to go writes to Ann: "I am **ready**." From then on, only Ann
#   decides. A friend who does not want to go **stays** at home.
# - Ann decides once: **go** or **stay**. She may say "stay" at any time.
# - The friends learn of her decision one after the other, and do what she says.
#
# Computers do the same when either all of them must save something, or none of them. This is called **two-phase
# commit**.

# %%
import inspect

import faultline as fl
from faultline.lessons.explorer import draw_states, explore
from faultline.lessons.lesson_06 import lesson
from faultline.lessons.two_phase_commit import Evening, beginning, is_safe, steps

# %% [markdown]
# Letters take a while, so things can happen in many different orders. Have we thought of all of them? A program can
# check them all. It starts at the beginning of the evening and tries every possible step, then every possible step
# after that, until it finds nothing new. Such a program is called a **model checker**. This is the whole program:

# %%
print(inspect.getsource(explore))

# %% [markdown]
# Ann needs a rule for when she may say "go". Let us take the careful one: all friends must be ready.
#
# ## Your prediction
#
# Each friend is thinking, ready, going or staying, and Ann's decision is open, "go" or "stay". How many different
# states can three friends and Ann get into?

# %%
my_guess = ...


# %%
def all_ready(friends: list[str]) -> bool:
    return friends == ["ready"] * len(friends)


explored = explore(beginning(3), steps(all_ready), is_safe)
lesson.predicted(my_guess, len(explored.came_from), "states")
print("a state in which one goes and another stays:", explored.bad)

# %% [markdown]
# ## The picture
#
# With two friends there are fewer states, so we can draw them. Each box is a state: the two friends, and Ann's decision
# in brackets. Each arrow is a step. The evening begins on the left.

# %%
two = explore(beginning(2), steps(all_ready), is_safe)


def label(state: Evening) -> str:
    return "\n".join(state.friends) + f"\n({state.decision})"


draw_states(two, steps(all_ready), label, is_safe)

# %% [markdown]
# Only one box leads to the restaurant, and in that box both friends are ready.
#
# ## Exercise 1: a disaster in a few steps
#
# Ann becomes impatient, and says "go" as soon as **one** friend is ready. Now it can happen that one of two friends
# sits in the restaurant while the other one is at home. Write down how, step by step. These are the steps:
#
# - `"friend 0 is ready"`, `"friend 1 is ready"`: the friend writes to Ann
# - `"friend 0 stays"`, `"friend 1 stays"`: a friend who is still thinking decides to stay at home
# - `"Ann says go"`, `"Ann says stay"`
# - `"friend 0 hears"`, `"friend 1 hears"`: the friend learns of Ann's decision and follows it
#
# <details><summary>A hint</summary>
#
# After Ann has said "go", who can still decide to stay at home?
# </details>

# %%
answer = ...  # as in ["friend 0 is ready", "Ann says go"]
lesson.check("disaster", answer)

# %% [markdown]
# ## Exercise 2: the missing rule
#
# Now write the careful rule yourself. `friends` is a list of three words, such as `["ready", "thinking", "stays"]`.
# Return `True` if Ann may say "go".
#
# The model checker above tests your rule on every possible evening.
#
# <details><summary>A hint</summary>
#
# Does your rule only look for friends who stay? Then consider what a friend who is still thinking can do next.
# </details>


# %%
def may_go(friends: list[str]) -> bool:
    return ...


lesson.check("may_go", may_go)

# %% [markdown]
# ## Exercise 3: how large is large enough?
#
# Kafka keeps replicas of each log on several brokers. In 2018 it turned out that one of its rules for this was wrong: in rare
# cases, a record that seemed safe could be lost. The program `faultline` has a model of that old rule. You choose the
# size of the model:
#
# - `brokers`: 2 or 3
# - `records`: how many records are written, 1 to 3
# - `elections`: how often another broker takes over, 1 to 3
#
# Find a size for which the model checker finds the bug.
#
# <details><summary>A hint</summary>
#
# Change one number at a time. If nothing can go wrong between two brokers, what could cause trouble?
# </details>

# %%
answer = {"brokers": ..., "records": ..., "elections": ...}
lesson.check("size", answer)

# %% [markdown]
# ## Your own question
#
# You can also put a question of your own to a model of Kafka. Write it as a function of a state. This one claims that
# the broker b2 never has fewer records than the broker b1:

# %%
def b2_keeps_up(state: dict) -> bool:
    return len(state["b2 log"]) >= len(state["b1 log"])


fl.model("replicas").check(always=b2_keeps_up)

# %% [markdown]
# One step refutes it: b1 writes a record, and b2 has not copied it yet.
#
# ## What you know now
#
# - A model checker tries every order of events, not only the ones that we think of.
# - When it finds a bad state, it shows a shortest way to get there.
# - When it finds nothing, that only holds for the size that it searched.
#
# From [lesson 7](07_replicas.ipynb) on there are several brokers, and they need all this care.
#
# **Primary source.** Jim Gray and Leslie Lamport specify two-phase commit in
# [Consensus on Transaction Commit](https://arxiv.org/abs/cs/0408036).
