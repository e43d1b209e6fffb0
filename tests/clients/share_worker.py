# SPDX-License-Identifier: Apache-2.0
"""A worker of a share group with librdkafka: share_worker.py BOOTSTRAP RECORDS. It finishes so many orders, rejects those that end with
9, releases those that end with 5 once, and prints what it did. With 0 it takes records, prints "holding", and does nothing more."""
import sys
import time
from collections import Counter

from confluent_kafka import AcknowledgeType, ShareConsumer

bootstrap, wanted = sys.argv[1], int(sys.argv[2])
worker = ShareConsumer({"bootstrap.servers": bootstrap, "group.id": "shop", "share.acknowledgement.mode": "explicit",
                        "max.poll.records": 10})
worker.subscribe(["orders"])
finished: Counter[str] = Counter()
released: set[str] = set()
rejected = again = 0
while len(finished) + rejected < wanted or wanted == 0:
    messages = list(worker.poll(1))
    if wanted == 0 and messages:
        print("holding", flush=True)
        time.sleep(3600)
    for message in messages:
        if message.error():
            sys.exit(str(message.error()))
        value = message.value().decode()
        again += (message.delivery_count() or 1) > 1
        verdict = AcknowledgeType.ACCEPT
        if value.endswith("9"):
            verdict = AcknowledgeType.REJECT
            rejected += 1
        elif value.endswith("5") and value not in released:
            verdict = AcknowledgeType.RELEASE
            released.add(value)
        elif value != "wake up":
            finished[value] += 1
        worker.acknowledge(message, verdict)
    for partition, error in worker.commit_sync(30).items():
        if error:
            sys.exit(f"{partition}: {error}")
worker.close()
twice = sum(count > 1 for count in finished.values())
print(f"finished {len(finished)}, rejected {rejected}, released {len(released)}, delivered again {again}, twice {twice}")
