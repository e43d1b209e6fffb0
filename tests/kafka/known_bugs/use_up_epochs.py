# SPDX-License-Identifier: Apache-2.0
"""Leaves one epoch to a transactional id, on a cluster of one broker. Usage: use_up_epochs.py TRANSACTIONAL_ID"""
import os
import socket
import struct
import sys
import time

FIND_COORDINATOR, INIT_PRODUCER_ID = 10, 22
LAST_EPOCH = 32766


def request(api: int, body: bytes) -> bytes:
    """Returns a request of version 1, without a client id."""
    return struct.pack(">ihhih", 10 + len(body), api, 1, 0, -1) + body


def main() -> None:
    name = struct.pack(">h", len(sys.argv[1].encode())) + sys.argv[1].encode()
    host, port = os.environ["BOOTSTRAP_SERVERS"].split(":")
    with socket.create_connection((host, int(port))) as broker, broker.makefile("rb") as responses:
        def receive() -> bytes:
            return responses.read(int.from_bytes(responses.read(4), "big"))

        broker.sendall(request(FIND_COORDINATOR, name + b"\x01"))  # creates the coordinator's topic
        receive()
        time.sleep(1)
        epoch = -1
        while count := min(LAST_EPOCH - 1 - epoch, 1 if epoch < 0 else 2000):
            broker.sendall(request(INIT_PRODUCER_ID, name + struct.pack(">i", 60000)) * count)
            time.sleep(0.2)  # reading many responses at once saves system calls
            epoch = max(epoch, *(int.from_bytes(receive()[-2:], "big", signed=True) for _ in range(count)))
    print("reached epoch", epoch)


if __name__ == "__main__":
    main()
