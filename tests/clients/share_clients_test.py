# SPDX-License-Identifier: Apache-2.0
"""Queues (share groups, KIP-932) with librdkafka and franz-go.

Goal: a worker finishes every order, also those that another one held when it was killed. Released orders come back, and rejected ones
do not. Method: the same program in two languages, on a broker of ours. share_groups_test.py does this with Kafka's own client.
"""
import os
import pathlib
import re
import subprocess
import sys
import time
import unittest

from confluent_kafka import Producer

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[1] / "analysis" / "python"))
os.environ["FAULTLINE"] = str(pathlib.Path(os.environ["FAULTLINE_BROKER"]).with_name("faultline"))

import faultline as fl

FRANZ_GO = HERE.parents[1] / "build" / "clients" / "franz-go" / "queue"
RECORDS = 100


class ShareClients(unittest.TestCase):
    def work_off(self, *worker: str) -> None:
        with fl.broker(auto_create_topics_enable=True) as broker:
            producer = Producer({"bootstrap.servers": broker.bootstrap_servers})
            with subprocess.Popen([*worker, broker.bootstrap_servers, "0"], stdout=subprocess.PIPE, text=True) as first:
                assert first.stdout
                os.set_blocking(first.stdout.fileno(), False)
                # The group begins with what is written after its first worker has come.
                deadline = time.monotonic() + 60
                while "holding" not in (first.stdout.readline() or ""):
                    self.assertLess(time.monotonic(), deadline, "the first worker got nothing")
                    producer.produce("orders", b"wake up")
                    producer.flush()
                    time.sleep(0.2)
                for number in range(RECORDS):
                    producer.produce("orders", str(number).encode())
                producer.flush()
                first.kill()
            done = subprocess.run([*worker, broker.bootstrap_servers, str(RECORDS)], capture_output=True, text=True, timeout=120,
                                  check=False)
            found = re.fullmatch(r"finished 90, rejected 10, released 10, delivered again (\d+), twice 0\n", done.stdout)
            assert found, done.stdout + done.stderr
            self.assertGreater(int(found[1]), 10, "the released ones, and those of the share consumer that was killed")

    def test_librdkafka(self) -> None:
        self.work_off(sys.executable, str(HERE / "share_worker.py"))

    @unittest.skipUnless(FRANZ_GO.exists(), "./dev clients builds the program of franz-go")
    def test_franz_go(self) -> None:
        self.work_off(str(FRANZ_GO))


if __name__ == "__main__":
    unittest.main(verbosity=2)
