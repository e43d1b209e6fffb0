# SPDX-License-Identifier: Apache-2.0
"""Writes one result for each input, and writes a new one if that fails."""
import json
import os

from confluent_kafka import Consumer, KafkaException, Producer

servers = {"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"]}
consumer = Consumer({**servers, "group.id": "billing", "auto.offset.reset": "earliest", "session.timeout.ms": 6000})
producer = Producer({**servers, "linger.ms": 0})
consumer.subscribe(["incoming"])
while True:
    record = consumer.poll(0.5)
    if not record or record.error(): continue
    errors = [True]
    while errors[-1]:
        try:
            result = json.dumps({**json.loads(record.value()), "attempt": len(errors)})
            producer.produce("orders", result, on_delivery=lambda error, _, errors=errors: errors.append(error))
            producer.flush()
        except KafkaException:
            producer.list_topics("orders")
