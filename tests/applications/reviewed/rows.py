# SPDX-License-Identifier: Apache-2.0
"""Fails unless the database of service.py has one row for each input."""
import os
import sqlite3
import sys

rows, = sqlite3.connect("state/orders.db").execute("select count(*) from orders").fetchone()
print(rows, "rows")
sys.exit(rows != int(os.environ["INPUTS"]))
