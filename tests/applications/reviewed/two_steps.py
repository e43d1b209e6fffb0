# SPDX-License-Identifier: Apache-2.0
"""Passes each input from `incoming` through `steps` to `orders`, in transactions."""
import os
import socket

from confluent_kafka import Consumer, Producer, TopicPartition

servers = {"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"]}
consumer = Consumer({**servers, "group.id": "billing", "auto.offset.reset": "earliest", "session.timeout.ms": 6000, "enable.auto.commit": False})
producer = Producer({**servers, "transactional.id": socket.gethostname(), "transaction.timeout.ms": 10_000})
producer.init_transactions()
consumer.subscribe(["incoming", "steps"])
while True:
    record = consumer.poll(0.5)
    if record and not record.error():
        producer.begin_transaction()
        producer.produce("steps" if record.topic() == "incoming" else "orders", record.value())
        producer.send_offsets_to_transaction([TopicPartition(record.topic(), record.partition(), record.offset() + 1)],
                                             consumer.consumer_group_metadata())
        producer.commit_transaction()
