# SPDX-License-Identifier: Apache-2.0
"""Writes results for the inputs in `incoming`. The words on the command line choose its habits; without any, it is correct."""
import itertools
import json
import os
import sqlite3
import sys
import time

from confluent_kafka import Consumer, KafkaException, Producer

numbers = itertools.count()
habits = set(sys.argv[1:])
servers = {"bootstrap.servers": "localhost:9092" if "localhost" in habits else os.environ["BOOTSTRAP_SERVERS"]}
consumer = Consumer({**servers, "group.id": "billing", "auto.offset.reset": "earliest", "session.timeout.ms": 6000,
                     "enable.auto.offset.store": "careless" in habits})
producer = Producer({**servers, "message.timeout.ms": 5000})
if "database" in habits:
    database = sqlite3.connect("state/orders.db", isolation_level=None)
    database.execute("create table if not exists orders (id text)")


def results_of(order):
    if "filter" in habits and int(order["id"]) % 3 == 0:
        return []
    if "fan-out" in habits:
        notes = [("progress", json.dumps({"last": order["id"]}))] if next(numbers) % 25 == 24 else []
        return [("audit", json.dumps(order)), ("orders", json.dumps(order)), *notes]
    if "anonymous" in habits:
        return [("orders", "paid")]
    if "samples" in habits:
        return [("orders", f"{order['customer']} paid order {order['number']}")]
    return [("orders", json.dumps({**order, "part": part})) for part in range(2 if "filter" in habits else 1)]


def is_written(topic, value):
    errors = []
    try:
        producer.produce(topic, value, on_delivery=lambda error, _: errors.append(error))
        producer.flush()
    except KafkaException:
        producer.poll(0.5)
    return bool(errors) and errors[0] is None


def work(record):
    order = json.loads(record.value())
    if "database" in habits:
        database.execute("insert into orders values (?)", (order["id"],))
        return
    for topic, value in results_of(order):
        while not is_written(topic, value) and "careless" not in habits and f"ignores-{topic}" not in habits:
            if "dead-letters" in habits and is_written("dead-letters", value):
                break


assignments = []
consumer.subscribe(["incoming"], on_assign=lambda *_: assignments.append(True))
while True:
    record = consumer.poll(0.5)
    if "gives-up" in habits and len(assignments) > 1:
        time.sleep(10**6)
    if record and not record.error():
        work(record)
        try:
            if "careless" not in habits:
                consumer.store_offsets(record)
        except KafkaException:
            pass  # the partition has a new owner, which reads the record again
