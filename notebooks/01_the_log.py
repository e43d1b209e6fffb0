# %% [markdown]
# # Lesson 1: The log and its offsets
#
# *Fifteen minutes. You need a little Python, but no knowledge of Kafka.*
#
# Click into the first grey cell below and press **Shift + Enter**. The cell runs, and the next one is selected. Run all
# cells like this, from top to bottom.

# %% [markdown]
# ## The situation
#
# A café writes each order into a book, one line below the other. Nobody writes between the lines, and nobody changes a
# line once it is there. So each line can be identified by its number. The first line is number 0.
#
# Kafka keeps data in the same way:
#
# | in the café | in Kafka |
# |---|---|
# | a line | a **record** |
# | its number | its **offset** |
# | a book | a **partition** |
# | all books with orders | the **topic** `orders` |
# | a waiter, who writes | a **producer** |
# | a cook, who reads | a **consumer** |
# | the office that keeps the books | a **broker** |

# %%
from kafka import KafkaConsumer, KafkaProducer

import faultline as fl
from faultline.lessons.lesson_01 import lesson
from faultline.lessons.pictures import draw_logs
from faultline.lessons.show import questions

# %% [markdown]
# The next cell starts a broker on your computer and connects a producer to it. The topic will have three partitions: 0,
# 1 and 2.

# %%
broker = fl.broker(num_partitions=3)
producer = KafkaProducer(bootstrap_servers=broker.bootstrap_servers)


def write(order: str, partition: int) -> int:
    written = producer.send("orders", order.encode(), partition=partition).get(timeout=10)
    print(f"{order} is in partition {written.partition} at offset {written.offset}")
    return written.offset


write("tea", partition=0)
write("cake", partition=0)
soup = write("soup", partition=0)

# %% [markdown]
# ## Your prediction
#
# Now a guest orders juice, which goes into partition **1**. After that, another guest orders coffee, which goes into
# partition **0**.
#
# Which offset will the coffee get? Write a number where the three dots are, then run the cell. Predictions are not
# graded, so just guess.

# %%
my_guess = ...

# %%
write("juice", partition=1)
coffee = write("coffee", partition=0)
lesson.predicted(my_guess, coffee)

# %% [markdown]
# Each partition has its own numbering. So an offset alone does not identify a record: you also need the partition.
#
# ## The picture
#
# A consumer reads the topic, and we draw the records that it gets.

# %%
consumer = KafkaConsumer(
    "orders",
    bootstrap_servers=broker.bootstrap_servers,
    auto_offset_reset="earliest",  # begin with the oldest record
    consumer_timeout_ms=1000,  # stop when nothing more comes
)
draw_logs(consumer)

# %% [markdown]
# The records are still there after the consumer has read them. Reading does not remove anything: run the cell again,
# and you get the same picture.
#
# ## Exercise 1: where does the log end?
#
# The *end* of a partition is the offset that the **next** record will get. A new day begins with empty books. This is
# what happens in partition 0:
#
# 1. Four orders are written.
# 2. A consumer reads all four.
# 3. Three more orders are written.
# 4. A guest sends an order that is far too long. The broker rejects it.
# 5. The broker deletes all records before offset 5, because they are old.
# 6. Two more orders are written.
#
# Where is the end of partition 0 now?
#
# <details><summary>A hint</summary>
#
# Write down the offset of each record when it is written. For each of the other steps, ask yourself: does it write a
# record?
# </details>

# %%
answer = ...  # a number
lesson.check("ends", answer)

# %% [markdown]
# ## Keys
#
# So far, we have chosen the partition. Usually the producer chooses it, by the **key** of the record. Records with the
# same key go to the same partition, as long as the number of partitions does not change. If the key is the name of the
# guest, all orders of one guest are in the same book, in the order in which they were sent.

# %%
for guest in ["Ann", "Cyd", "Ann", "Hal", "Ann"]:
    written = producer.send("by-guest", b"tea", key=guest.encode()).get(timeout=10)
    print(f"{guest}: partition {written.partition}, offset {written.offset}")

# %% [markdown]
# ## Exercise 2: two guests, one partition
#
# There are three partitions and many guests, so some guests must share a partition. Find two different names that do.
# You can use the cell above to try names.
#
# <details><summary>A hint</summary>
#
# Put four different names into the list above. Why must two of the four guests share a partition?
# </details>

# %%
answer = ...  # two names, as in ["Ann", "Cyd"]
lesson.check("same_partition", answer)

# %% [markdown]
# ## Exercise 3: in which order are records read?
#
# These five orders are sent, one after the other:
#
# | sent | order | partition |
# |---|---|---|
# | first | `tea 1` | 0 |
# | second | `cake 1` | 1 |
# | third | `tea 2` | 0 |
# | fourth | `cake 2` | 1 |
# | fifth | `tea 3` | 0 |
#
# A consumer reads both partitions. Write down an order in which it may get these five records, but **not** the one in
# which they were sent.
#
# <details><summary>A hint</summary>
#
# Within one partition, a consumer reads one offset after the other. But it may read many records from one partition
# before it looks at the other.
# </details>

# %%
answer = ...  # five texts, as in ["tea 1", "cake 1", ...]
lesson.check("reading_order", answer)

# %% [markdown]
# ## Watch it happen
#
# The playground has these questions for this lesson. Guess first, and then watch the cluster.
#
# - Is a record deleted when it is read?
# - Where do records without a key go?
# - What does a new partition do to keys?
# - Why does a compacted topic still have old values?

# %% tags=["varies"]
questions(lesson=1)

# %% [markdown]
# ## What you know now
#
# - A partition is a log: new records are added at the end, and each gets the next offset.
# - Reading does not remove records. Deleting old records does not change the offsets of the others.
# - Records are ordered within a partition, but not between partitions. The same key means the same partition, until
#   partitions are added to the topic.
#
# In [lesson 2](02_acks.ipynb) the power fails, just after the broker has said "I have it".
#
# **Primary source.** Jay Kreps, one of Kafka's authors, explains the idea in
# [The Log](https://engineering.linkedin.com/distributed-systems/log-what-every-software-engineer-should-know-about-real-time-datas-unifying).
