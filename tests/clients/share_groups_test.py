# SPDX-License-Identifier: Apache-2.0
"""Share groups (KIP-932) with Kafka's own client and tools.

Goal: two workers finish the records of one partition, also those of a share consumer that dies, each once. Kafka's tools show and reset the group.
Method: KafkaShareConsumer on a broker of ours.
"""
from __future__ import annotations

import os
import pathlib
import re
import shutil
import subprocess
import sys
import unittest

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[1] / "analysis" / "python"))
os.environ["FAULTLINE"] = str(pathlib.Path(os.environ["FAULTLINE_BROKER"]).with_name("faultline"))

import faultline as fl

JARS = HERE.parents[1] / "build" / "clients" / "kafka-tools"
RECORDS = 100
if not shutil.which("javac") or not JARS.is_dir():
    print("skipped: the JDK or Apache Kafka is missing; ./dev clients installs them")
    sys.exit(77)


def java(*arguments: str, given: str = "") -> str:
    done = subprocess.run(["java", "-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", f"{JARS}/*", "-Dlog4j2.level=ERROR", *arguments],
                          input=given, capture_output=True, text=True, timeout=120, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


class ShareGroups(unittest.TestCase):
    def test_two_workers_finish_every_record_and_tools_see_them(self) -> None:
        with fl.broker(auto_create_topics_enable=True) as broker:
            address = broker.bootstrap_servers
            server = ("--bootstrap-server", address)
            java("org.apache.kafka.tools.ConsoleProducer", *server, "--topic", "orders",
                 given="".join(f"{number}\n" for number in range(RECORDS)))
            java("org.apache.kafka.tools.ConfigCommand", *server, "--alter", "--entity-type", "groups", "--entity-name", "shop",
                 "--add-config", "share.auto.offset.reset=earliest")
            said = java(str(HERE / "share_groups" / "Workers.java"), address, "orders", str(RECORDS))
            found = re.fullmatch(r"finished 90, rejected 10, redelivered (\d+), twice 0\n", said)
            assert found, said
            self.assertGreater(int(found[1]), 0, "the records of the share consumer that died")
            tool = ("org.apache.kafka.tools.consumer.group.ShareGroupCommand", *server, "--group", "shop")
            self.assertRegex(java(*tool, "--describe"), rf"shop\s+orders\s+0\s+{RECORDS}\b")
            java(*tool, "--reset-offsets", "--to-earliest", "--topic", "orders", "--execute")
            self.assertRegex(java(*tool, "--describe"), r"shop\s+orders\s+0\s+0\b")
            java(*tool, "--delete")
            self.assertNotIn("shop", java(*tool[:-2], "--list"))


if __name__ == "__main__":
    unittest.main()
