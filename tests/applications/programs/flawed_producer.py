# SPDX-License-Identifier: Apache-2.0
"""An idempotent producer without a library. It writes twice a second to the broker b1.

Usage: flawed_producer.py FLAW      what it does after an error or a lost connection; "none" retries
"""
import itertools
import select
import socket
import struct
import sys
import time

FLAW = sys.argv[1]


def text(word):
    return struct.pack(">h", len(word)) + word.encode()


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ 0x82F63B78 * (crc & 1)
    return crc ^ 0xFFFFFFFF


class Broker:
    link = None

    def ask(self, api, version, body):
        self.link = self.link or socket.create_connection(("b1", 9092))
        self.link.settimeout(None if FLAW == "waits" else 5)
        message = struct.pack(">hhi", api, version, 1) + text("app") + body
        try:
            self.link.sendall(struct.pack(">i", len(message)) + message)
            with self.link.makefile("rb") as answers:
                return answers.read(struct.unpack(">i", answers.read(4))[0])[4:]
        except (OSError, struct.error):
            self.link.close()
            self.link = None
            raise OSError("no response") from None


def produce(sequence):
    now = int(time.time() * 1000)
    record = bytes([32, 0, 0, 0, 1, 20]) + b"secret%04d\0" % sequence
    tail = struct.pack(">hiqqqhii", 0, 0, now, now, producer, epoch, sequence, 1) + record
    batch = struct.pack(">qiibI", 0, len(tail) + 9, -1, 2, crc32c(tail)) + tail
    try:
        answer = broker.ask(0, 7, struct.pack(">hhii", -1, -1, 5000, 1) + text("orders") + struct.pack(">iii", 1, 0, len(batch)) + batch)
    except OSError:
        return -1
    return struct.unpack(">h", answer[20:22])[0]


broker, error, sequence = Broker(), 1, 0
while error:
    time.sleep(0.2)
    _, error, producer, epoch = struct.unpack(">ihqh", broker.ask(22, 1, struct.pack(">hi", -1, 60000)))
for _ in itertools.count():
    error = produce(sequence)
    sequence += not error or FLAW == "skips"
    if error:
        print("cannot write:", error)
    if error and FLAW == "quits":
        break
    if error and FLAW == "ends":
        raise RuntimeError(error)
    while error and FLAW == "blocks":
        time.sleep(60)
    while error and FLAW == "spins":
        select.select([broker.link], [], [], 0)
    while error and FLAW == "computes":
        sum(range(10_000_000))
        time.sleep(0.001)
    while error and FLAW == "loops":
        broker.ask(3, 1, struct.pack(">i", 1) + text("orders"))
        time.sleep(0.1)
    time.sleep(0.5)
