# %% [markdown]
# # Lesson 5: When disks lie
#
# *Twenty-five minutes. You have done [lesson 2](02_acks.ipynb): the page cache, fsync and `flush.messages`.*

# %% [markdown]
# ## The situation
#
# Since the power failure, the café has been careful. With `flush.messages: 1` the broker calls fsync for each order,
# and sends the ack only when the disk has confirmed the data. What can go wrong now?
#
# Disks have errors. One day an fsync fails. The operating system says: "I could not write this." The broker thinks:
# "Then I will try again." It calls fsync a second time, and this time the operating system says: "Done."

# %%
import faultline as fl
from faultline.lessons.lesson_05 import big_orders, is_on_disk, lesson
from faultline.lessons.show import draw, questions, why

# %% [markdown]
# ## Your prediction
#
# Is the order on the disk now? Write `"yes"` or `"no"`.

# %%
my_guess = ...

# %% [markdown]
# Kafka knows better, and does not try again. For this experiment we switch that rule off. At second 2 an fsync fails,
# and nothing else goes wrong.

# %%
run = fl.run(big_orders({2: "fsync_error"}, rule_off="fence_on_fsync_error"))
lesson.predicted(my_guess, is_on_disk(run))

# %% [markdown]
# ## The picture

# %%
draw(run, "ends")

# %% [markdown]
# The grey line shows what the broker believes to be on the disk. The blue line shows what is really there. After
# second 2 the lines separate, and nobody notices.
#
# This is how Linux works: when it cannot write a page, it reports the error **once**, and then treats the page as if it
# had been written. So the second fsync has nothing to do, and succeeds. The developers of the PostgreSQL database found
# this out in 2018, after twenty years, and many other programs had the same bug.
#
# Here is what happened, step by step.

# %%
why(run)

# %% [markdown]
# ## Exercise 1: two accidents
#
# When an fsync fails, a Kafka broker with one disk stops at once. When it starts again, it reads its files to see what
# it has. That sounds safe. But Kafka trusts what it reads. (Faultline has a safer rule for this,
# `distrust_cache_after_fsync_error`, which Kafka lacks. We switch it on only to compare, once you have the answer.)
#
# Find one or two accidents that lose acknowledged orders. The first one happens at second 2, the second one at second
# 16, when the broker is serving again. You can choose from
#
# - `kill`: the broker's process is killed, and starts again
# - `power_loss`: the power fails for a moment
# - `fsync_error`: an fsync fails
# - `connection_reset`: a connection breaks
#
# <details><summary>A hint</summary>
#
# If the data is in the page cache, reading a file does not touch the disk. When do the page cache and the disk differ,
# and what makes the difference visible?
# </details>

# %%
answer = ...  # as in ["kill", "connection_reset"]
lesson.check("accidents", answer)

# %% [markdown]
# ## Exercise 2: a new file for an old one
#
# A program keeps its settings in a file, and wants to change them. If the power fails, there must be either the
# complete old file or the complete new one. These are the steps, in no particular order:
#
# - `"rename"`: give the new file the name of the old one
# - `"sync folder"`: call fsync for the folder, which contains the names of its files
# - `"write"`: write the new file under a temporary name
# - `"sync file"`: call fsync for the new file
#
# Put them into the right order.
#
# <details><summary>A hint</summary>
#
# Unless you call fsync, the operating system may write names and contents to the disk in any order. What would be the
# worst order?
# </details>

# %%
answer = ...  # as in ["rename", "sync folder", ...]
lesson.check("replace", answer)

# %% [markdown]
# ## Exercise 3: what to keep
#
# Disks can also damage data that is already there. So Kafka stores a **checksum** with each batch: a number that is
# computed from its content. After a crash, the broker computes the checksums again. If one does not match, the batch is
# damaged. Here each batch has a single order.
#
# It does not have to read the whole log for that. From time to time, the broker notes how much of the log fsync has
# brought to the disk. This is the **recovery point**, and a crash can only have damaged what comes after it.
#
# Your function gets a list with one value for each order after the recovery point. `[False, True, False]` means that
# the second order is damaged, and the others are not. Return how many of these orders the broker should keep.
#
# <details><summary>A hint</summary>
#
# A log has no gaps. If the second order is removed, can the third one stay?
# </details>


# %%
def keep(damaged: list[bool]) -> int:
    return ...


lesson.check("keep", keep)

# %% [markdown]
# ## Watch it happen
#
# The playground has a question for this lesson. Guess first, and then watch the cluster.
#
# - An fsync fails once

# %% tags=["varies"]
questions(lesson=5)

# %% [markdown]
# ## What you know now
#
# - After a failed fsync, the data may be lost, whatever the next fsync says.
# - What a program reads from a file may exist only in memory.
# - A new file needs two fsyncs, one for its content and one for its name.
#
# How can you be sure that you have thought of everything? In [lesson 6](06_model_checker.ipynb), a program tries every
# possible sequence of events.
#
# **Primary source.** Rebello and others, 2020:
# [Can Applications Recover from fsync Failures?](https://www.usenix.org/conference/atc20/presentation/rebello)
