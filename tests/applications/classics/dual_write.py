# SPDX-License-Identifier: Apache-2.0
"""Commits to the database, then produces. The fix is an outbox: the row also says that it has yet to be sent."""
import time

from confluent_kafka import Producer
from shop import FIXED, KAFKA, ORDERS, announce, announced, database, expect_none, stored

db, producer = database(), Producer(KAFKA)


def empty_outbox() -> None:
    for (waiting,) in db.execute("SELECT id FROM orders WHERE NOT is_sent").fetchall():
        announce(producer, waiting)
        with db:
            db.execute("UPDATE orders SET is_sent = 1 WHERE id = ?", (waiting,))


if FIXED:
    empty_outbox()
for order in range(len(stored(db)), ORDERS):
    time.sleep(0.5)
    with db:
        db.execute("INSERT INTO orders (id) VALUES (?)", (order,))
    if FIXED:
        empty_outbox()
    else:
        announce(producer, order)
expect_none("never announced", stored(db) - set(announced()))
