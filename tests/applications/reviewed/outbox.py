# SPDX-License-Identifier: Apache-2.0
"""Sends each row of the database of service.py once, and ignores errors."""
import json
import os
import sqlite3
import time

from confluent_kafka import KafkaException, Producer

producer = Producer({"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"]})
last = 0
while True:
    time.sleep(1)
    try:
        for row, order in sqlite3.connect("state/orders.db").execute("select rowid, id from orders where rowid > ?", (last,)).fetchall():
            last = row
            producer.produce("orders", json.dumps({"id": order}))
        producer.flush()
    except (sqlite3.OperationalError, KafkaException):
        pass
