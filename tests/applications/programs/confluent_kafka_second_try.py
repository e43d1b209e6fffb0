# SPDX-License-Identifier: Apache-2.0
"""Aborts one transaction and commits the next, which takes six seconds. Then prints the committed records."""
import os
import time

from confluent_kafka import Consumer, Producer, TopicPartition

SERVERS = {"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"], "log_level": 0}

producer = Producer({**SERVERS, "transactional.id": "shop"})
producer.init_transactions()
producer.begin_transaction()
producer.produce("payments", b"a mistake")
producer.flush()
producer.abort_transaction()

producer.begin_transaction()
producer.produce("payments", b"debit")
producer.flush()
print("debit is acknowledged", flush=True)
time.sleep(6)
producer.produce("payments", b"credit")
producer.commit_transaction()
print("debit and credit are committed", flush=True)

consumer = Consumer({**SERVERS, "group.id": "audit", "enable.auto.commit": False, "isolation.level": "read_committed"})
consumer.assign([TopicPartition("payments", 0, 0)])
print("a reader sees", [record.value() for record in consumer.consume(3, 3)], flush=True)
