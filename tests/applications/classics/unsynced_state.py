# SPDX-License-Identifier: Apache-2.0
"""Replaces its state file by a rename, without a sync. After a power loss, the file may be empty. The fix is fsync()."""
import os
import pathlib
import sys
import time

from confluent_kafka import Producer
from shop import FIXED, KAFKA, ORDERS, announce, announced, expect_none

state, producer = pathlib.Path("position"), Producer(KAFKA)
position = state.read_text() if state.exists() else "0"
if not position.isdigit():
    sys.exit(f"the state is damaged: {position!r}")
for order in range(int(position), ORDERS):
    time.sleep(0.5)
    announce(producer, order)
    with open("position.new", "w") as file:
        print(order + 1, end="", file=file, flush=True)
        if FIXED:
            os.fsync(file)
    os.replace("position.new", state)
expect_none("never announced", set(range(ORDERS)) - set(announced()))
