# SPDX-License-Identifier: Apache-2.0
"""Commits the offset before the work is done. The fix is the other order."""
from shop import FIXED, ORDERS, commit, database, expect_none, incoming, stored

db = database()
for consumer, record in incoming():
    if not FIXED:
        commit(consumer, record)
    with db:
        db.execute("INSERT OR IGNORE INTO orders (id) VALUES (?)", (record.offset(),))
    if FIXED:
        commit(consumer, record)
expect_none("never processed", set(range(ORDERS)) - stored(db))
