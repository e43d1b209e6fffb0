# SPDX-License-Identifier: Apache-2.0
"""The Python module with stock clients: TLS and logins, and what a wait counts, which all four modules share. Run by run.py."""
import os
import pathlib
import sys
import time
import unittest

import kafka
from confluent_kafka import Consumer, Producer, TopicPartition

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "analysis" / "python"))
os.environ["FAULTLINE"] = str(pathlib.Path(os.environ["FAULTLINE_BROKER"]).with_name("faultline"))
import faultline as fl

SECONDS = 60
SMALL = {"offsets_topic_num_partitions": 1, "transaction_state_log_num_partitions": 1}


def write(producer, count, partition=0, size=1):
    for _ in range(count):
        producer.produce("orders", b"x" * size, partition=partition)
    assert producer.flush(SECONDS) == 0


def commit(brokers, offset, partition=0):
    consumer = Consumer({**brokers.librdkafka_settings, "group.id": "billing"})
    consumer.commit(offsets=[TopicPartition("orders", partition, offset)], asynchronous=False)
    consumer.close()


class Module(unittest.TestCase):
    def assert_count(self, brokers, count):
        brokers.wait_for_records("orders", count)
        with self.assertRaisesRegex(TimeoutError, f"orders has {count} of {count + 1} records"):
            brokers.wait_for_records("orders", count + 1, timeout=0)

    def assert_behind(self, brokers, words):
        with self.assertRaisesRegex(TimeoutError, words):
            brokers.wait_for_group("billing", "orders", timeout=0)

    def test_each_protocol_works_for_a_broker_and_a_cluster(self):
        for security in ("SSL", "SASL_PLAINTEXT", "SASL_SSL"):
            with self.subTest(security), fl.broker(security=security) as broker, fl.cluster(2, controllers=1, security=security) as cluster:
                for brokers, count in ((broker, 2), (cluster, 2), (cluster[2], 4)):
                    self.assertEqual(brokers.librdkafka_settings["security.protocol"], security)
                    write(Producer(brokers.librdkafka_settings), 1)
                    other = kafka.KafkaProducer(**brokers.kafka_python_settings)
                    other.send("orders", b"x").get(SECONDS)
                    other.close()
                    self.assert_count(brokers, count)
                self.assertIn(cluster.leader("orders"), (cluster[1], cluster[2]))

    def test_only_committed_records_count(self):
        with fl.broker(num_partitions=3, **SMALL) as broker:
            producer = Producer({**broker.librdkafka_settings, "transactional.id": "shop"})
            producer.init_transactions(SECONDS)
            producer.begin_transaction()
            write(producer, 5, size=600_000)  # several fetches
            write(producer, 2, partition=1)
            self.assert_count(broker, 0)
            self.assert_behind(broker, "orders-0 has an open transaction")
            producer.commit_transaction(SECONDS)
            self.assert_count(broker, 7)
            commit(broker, 5)
            self.assert_behind(broker, "orders-1: no committed offset")
            commit(broker, 1, partition=1)
            self.assert_behind(broker, "orders-1: its committed offset is 1")
            commit(broker, 2, partition=1)
            producer.begin_transaction()
            write(producer, 3)
            producer.abort_transaction(SECONDS)
            broker.wait_for_group("billing", "orders")  # only markers, aborted records and an empty partition are left
            self.assert_count(broker, 7)

    def test_a_wait_follows_the_leader(self):
        for fault in ("kill", "pause", "cut"):
            with self.subTest(fault), fl.cluster(3, **SMALL) as cluster:
                write(Producer(cluster.librdkafka_settings), 1)
                commit(cluster, 1)
                leader = cluster.leader("orders")
                node = next(each for each in (1, 2, 3) if cluster[each] is leader)
                if fault == "cut":
                    cluster.cut(node)
                else:
                    getattr(leader, fault)()
                cluster.wait_for_records("orders", 1)
                cluster.wait_for_group("billing", "orders")
                other = cluster[node % 3 + 1].librdkafka_settings
                until = time.monotonic() + SECONDS
                while Producer(other).list_topics("orders", SECONDS).topics["orders"].partitions[0].leader in (node, -1):
                    self.assertLess(time.monotonic(), until)
                    time.sleep(0.2)
                write(Producer(other), 1)
                self.assert_count(cluster, 2)
                self.assert_behind(cluster, "has not caught up")  # although the old leader has only one record


if __name__ == "__main__":
    unittest.main(verbosity=2)
