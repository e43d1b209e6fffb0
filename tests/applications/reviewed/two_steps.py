# SPDX-License-Identifier: Apache-2.0
"""Passes each input from `incoming` through `steps` to `orders`, in transactions. With `stuck`, it stops reading `steps` after 100 records."""
import os
import signal
import socket
import sys

from confluent_kafka import Consumer, Producer, TopicPartition

servers = {"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"]}
consumer = Consumer({**servers, "group.id": "billing", "auto.offset.reset": "earliest", "session.timeout.ms": 6000, "enable.auto.commit": False})
producer = Producer({**servers, "transactional.id": socket.gethostname(), "transaction.timeout.ms": 10_000})
producer.init_transactions()
consumer.subscribe(["incoming", "steps"])
finished = 0
while True:
    # send_offsets_to_transaction() hangs if the group's coordinator has left the cluster (confluentinc/librdkafka#5511). SIGALRM then ends the process.
    signal.alarm(60)
    record = consumer.poll(0.5)
    if record and not record.error():
        producer.begin_transaction()
        producer.produce("steps" if record.topic() == "incoming" else "orders", record.value())
        producer.send_offsets_to_transaction([TopicPartition(record.topic(), record.partition(), record.offset() + 1)],
                                             consumer.consumer_group_metadata())
        producer.commit_transaction()
        finished += 1
        if finished == 100 and "stuck" in sys.argv:
            consumer.pause([partition for partition in consumer.assignment() if partition.topic == "steps"])
