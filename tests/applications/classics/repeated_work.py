# SPDX-License-Identifier: Apache-2.0
"""Charges for each record in PostgreSQL. After a rebalance, the group resumes at its last commit, and charges again.
The fix is a unique key."""
import time

import pg8000.native
from shop import FIXED, commit, expect_none, incoming


def connect() -> pg8000.native.Connection:
    while True:
        try:
            return pg8000.native.Connection("postgres", host="db")
        except (pg8000.exceptions.InterfaceError, pg8000.exceptions.DatabaseError):
            time.sleep(0.2)


db = connect()
db.run(f"CREATE TABLE IF NOT EXISTS charges (id int {'UNIQUE' if FIXED else ''})")
for consumer, record in incoming():
    db.run("INSERT INTO charges VALUES (:id) ON CONFLICT DO NOTHING", id=record.offset())
    commit(consumer, record)
expect_none("charged twice", {order for (order,) in db.run("SELECT id FROM charges GROUP BY id HAVING count(*) > 1")})
