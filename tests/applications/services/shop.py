# SPDX-License-Identifier: Apache-2.0
"""Accepts orders over HTTP, passes them through Kafka, and stores them in SQLite. Needs `pip install confluent-kafka`."""
import sqlite3
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

from confluent_kafka import Consumer, Producer

producer = Producer({"bootstrap.servers": "kafka:29092", "message.timeout.ms": 2000})
consumer = Consumer({"bootstrap.servers": "kafka:29092", "group.id": "shop", "auto.offset.reset": "earliest",
                     "enable.auto.commit": False, "session.timeout.ms": 6000})
database = sqlite3.connect("orders.db", isolation_level=None)
database.execute("create table if not exists orders (body text primary key)")


class Orders(BaseHTTPRequestHandler):
    def do_POST(self):
        errors = []
        producer.produce("orders", self.rfile.read(int(self.headers["Content-Length"])), on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        self.send_response(202 if errors == [None] else 503)
        self.end_headers()


threading.Thread(target=HTTPServer(("", 8000), Orders).serve_forever, args=(60,), daemon=True).start()
consumer.subscribe(["orders"])
while True:
    if (order := consumer.poll(5)) and not order.error():
        consumer.commit(order, asynchronous=False)
        database.execute("insert or ignore into orders values (?)", (order.value().decode(),))
