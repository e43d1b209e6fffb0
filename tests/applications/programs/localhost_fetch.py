# SPDX-License-Identifier: Apache-2.0
"""Fetches from a partition of the topic t through the addresses in its arguments, and prints which partitions the broker leads."""
import socket
import struct
import sys
import time


def leads(connection, partition):
    # Fetch, version 4.
    request = struct.pack(">hhih1siiiibih1siiqi", 1, 4, partition, 1, b"c", -1, 0, 0, 1000, 0, 1, 1, b"t", 1, partition, 0, 1000)
    connection.sendall(struct.pack(">i", len(request)) + request)
    (size,) = struct.unpack(">i", connection.recv(4, socket.MSG_WAITALL))
    return struct.unpack_from(">iiih1siih", connection.recv(size, socket.MSG_WAITALL))[-1] == 0


time.sleep(2)
for host in sys.argv[1:]:
    try:
        with socket.create_connection((host, 9092), timeout=0.2) as connection:
            print(connection.getpeername()[0], *(partition for partition in range(3) if leads(connection, partition)))
    except OSError as error:
        print(type(error).__name__)
