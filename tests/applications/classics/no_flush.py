# SPDX-License-Identifier: Apache-2.0
"""A job produces, and shuts down a little later. That is enough while the brokers are well. The fix is flush()."""
import multiprocessing
import time

from confluent_kafka import Producer
from shop import FIXED, KAFKA, announced, database, expect_none, stored


def export(order: int) -> None:
    producer = Producer({**KAFKA, "client.id": f"job-{order}"})
    producer.produce("orders", str(order))
    time.sleep(1.5)
    if FIXED:
        producer.flush()


db = database()
for order in range(len(stored(db)), 15):
    job = multiprocessing.get_context("fork").Process(target=export, args=(order,))
    job.start()
    job.join()
    assert job.exitcode == 0
    with db:
        db.execute("INSERT INTO orders (id) VALUES (?)", (order,))
expect_none("never exported", stored(db) - set(announced()))
