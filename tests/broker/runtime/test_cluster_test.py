#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`faultline-broker --test-cluster`: what a test of an application does to real brokers, through the control address.

Goal: each action has its effect, and nothing is left at the end. Method: the real program, and plain sockets.
Usage: test_cluster_test.py FAULTLINE_BROKER
"""
import json
import os
import pathlib
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from real_broker import ask_versions, frame, read_frame
from real_cluster import Cluster

PROGRAM = os.path.abspath(sys.argv.pop(1))
SECONDS = 60


class Brokers:
    def __init__(self, *options):
        self.folder = tempfile.mkdtemp(prefix="faultline-test-")
        self.process = subprocess.Popen([PROGRAM, "--test-cluster", *options, "--data", self.folder], stdin=subprocess.PIPE,
                                        stdout=subprocess.PIPE, text=True)
        self.control = self.process.stdout.readline().removeprefix("control on ").strip()
        self.places = [place.rsplit(":", 1) for place in
                       self.process.stdout.readline().removeprefix("listening on ").strip().split(",")]

    def ask(self, method, path, **body):
        request = urllib.request.Request(f"http://{self.control}{path}", json.dumps(body).encode() if body else None, method=method)
        try:
            with urllib.request.urlopen(request, timeout=SECONDS) as answer:
                return json.load(answer)
        except urllib.error.HTTPError as error:
            return json.load(error)["message"]

    def states(self):
        return [each["state"] for each in self.ask("GET", "/brokers")["brokers"]]

    def connect(self, broker=1, seconds=SECONDS):
        host, port = self.places[broker - 1]
        return socket.create_connection((host, int(port)), timeout=seconds)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.stdin.close()
        assert self.process.wait(SECONDS) == 0
        self.process.stdout.close()
        assert not os.path.exists(self.folder)


def create_topic(connection, name):
    """Sends CreateTopics 2 for one partition on all three brokers; returns the topic's error code."""
    text = struct.pack(">h", len(name)) + name.encode()
    connection.sendall(frame(19, 2, 5, struct.pack(">i", 1) + text + struct.pack(">ihiii?", 1, 3, 0, 0, 30_000, False)))
    return struct.unpack_from(">h", read_frame(connection), 4 + 4 + 4 + len(text))[0]


def first_metadata(node):
    """Starts a node, and returns the brokers and the controller of its first Metadata response."""
    with socket.create_connection(("127.0.0.1", node.start().port), timeout=SECONDS) as connection:
        connection.sendall(frame(3, 1, 5, struct.pack(">i", 0)))
        response = read_frame(connection)
    *brokers, controller = (struct.unpack_from(">i", response, at)[0] for at in range(8, len(response), struct.calcsize(">ih9sih")))
    return brokers, controller


class TestCluster(unittest.TestCase):
    def test_a_broker_that_is_ready_lists_itself_as_the_controller(self):
        for _ in range(8):
            cluster = Cluster(PROGRAM)
            self.addCleanup(cluster.__exit__)
            with ThreadPoolExecutor(3) as pool:
                for number, (brokers, controller) in enumerate(pool.map(first_metadata, cluster.nodes), 1):
                    self.assertEqual((controller, number in brokers), (number, True))

    def test_a_request_from_a_web_page_has_no_effect(self):
        with Brokers("1") as brokers:
            before = brokers.states()
            for origin in ("https://other.example", "null", f"http://{brokers.control}"):
                request = urllib.request.Request(f"http://{brokers.control}/brokers/1/kill", b"", {"Origin": origin})
                self.assertRaisesRegex(urllib.error.HTTPError, "403", urllib.request.urlopen, request, timeout=SECONDS)
            self.assertEqual(before, brokers.states())

    def test_one_broker_is_killed_paused_and_started_again_on_its_port(self):
        with Brokers("1") as brokers:
            with brokers.connect() as connection:
                ask_versions(connection)
                brokers.ask("POST", "/brokers/1/kill")
                self.assertEqual(brokers.states(), ["down"])
                self.assertEqual(connection.recv(1), b"")
            with self.assertRaises(ConnectionRefusedError):
                brokers.connect()
            brokers.ask("POST", "/brokers/1/start")
            with brokers.connect() as connection:
                ask_versions(connection)
                brokers.ask("POST", "/brokers/1/pause")
                self.assertEqual(brokers.states(), ["paused"])
                connection.settimeout(0.2)
                with self.assertRaises(TimeoutError):
                    ask_versions(connection)
                brokers.ask("POST", "/brokers/1/resume")
                connection.settimeout(SECONDS)
                read_frame(connection)
            brokers.ask("POST", "/brokers/1/restart")
            self.assertEqual(brokers.states(), ["running"])

    def test_the_leader_can_be_killed_and_cut_off(self):
        with Brokers("3") as brokers:
            with brokers.connect() as connection:
                self.assertEqual(create_topic(connection, "orders"), 0)
            leader = brokers.ask("GET", "/topics/orders/0/leader")["broker"]
            brokers.ask("POST", f"/brokers/{leader}/kill")
            second = brokers.ask("GET", "/topics/orders/0/leader")["broker"]
            self.assertNotEqual(second, leader)
            brokers.ask("POST", f"/brokers/{leader}/start")
            brokers.ask("POST", f"/brokers/{second}/cut")
            deadline = time.monotonic() + SECONDS
            while brokers.ask("GET", "/topics/orders/0/leader")["broker"] == second:  # the others elect a new one
                self.assertLess(time.monotonic(), deadline)
            brokers.ask("POST", "/heal")
            self.assertEqual(brokers.states(), ["running"] * 3)

    def test_a_repair_leaves_nothing_of_the_last_test(self):
        with Brokers("2") as brokers:
            brokers.ask("POST", "/errors", api="ApiVersions", error="disconnect", times=0)
            brokers.ask("POST", "/brokers/2/cut")
            brokers.ask("POST", "/brokers/1/pause")
            brokers.ask("POST", "/brokers/2/kill")
            brokers.ask("POST", "/repair")
            self.assertEqual(brokers.states(), ["running"] * 2)
            self.assertEqual(brokers.ask("GET", "/errors")["errors"], [])
            for broker in (1, 2):
                with brokers.connect(broker) as connection:
                    ask_versions(connection)

    def test_brokers_count_errors_together(self):
        with Brokers("2") as brokers:
            brokers.ask("POST", "/errors", api="ApiVersions", error="disconnect", skip=1, times=2)
            failed = []
            for broker in (1, 2, 1, 2):
                with brokers.connect(broker) as connection:
                    try:
                        ask_versions(connection)
                    except (EOFError, ConnectionResetError):
                        failed.append(broker)
            self.assertEqual(failed, [2, 1])
            listed = brokers.ask("GET", "/errors")
            self.assertEqual([each["triggered"] for each in listed["errors"]], [2])
            self.assertEqual([(each["number"], each["broker"]) for each in listed["triggered"]], [(1, 2), (1, 1)])
            self.assertEqual(brokers.ask("DELETE", "/errors"), {"errors": [], "triggered": []})
            brokers.ask("POST", "/errors", api="ApiVersions", error="disconnect", broker=2, times=0)
            with brokers.connect(1) as connection:
                ask_versions(connection)
            self.assertEqual(brokers.ask("GET", "/errors")["triggered"], [])

    def test_a_request_kills_one_broker_and_errors_outlive_it(self):
        with Brokers("2") as brokers:
            brokers.ask("POST", "/errors", api="ApiVersions", error="crash")
            with brokers.connect(2) as connection, self.assertRaises((EOFError, ConnectionResetError)):
                ask_versions(connection)
            with brokers.connect(1) as connection:
                ask_versions(connection)
            self.assertEqual(brokers.states(), ["running", "down"])
            brokers.ask("POST", "/errors", api="ApiVersions", error="disconnect")
            brokers.ask("POST", "/brokers/2/start")
            with brokers.connect(2) as connection, self.assertRaises((EOFError, ConnectionResetError)):
                ask_versions(connection)
            self.assertEqual([each["number"] for each in brokers.ask("GET", "/errors")["triggered"]], [1, 2])

    def test_what_cannot_be_is_refused_with_a_sentence(self):
        with Brokers("1") as brokers:
            for method, path, body, sentence in (
                    ("POST", "/brokers/2/kill", {}, "there is no broker `2`; the brokers are 1 to 1"),
                    ("POST", "/brokers/1/dance", {}, "a broker cannot dance"),
                    ("POST", "/errors", {"api": "Prodoce", "error": "disconnect"}, "no API is called 'Prodoce'"),
                    ("POST", "/errors", {"error": "disconnect", "broker": 5}, "there is no broker 5"),
                    ("GET", "/topics/orders/x/leader", {}, "`x` is not a partition"),
                    ("POST", "/wait", {"topic": "orders"}, 'either "records" or "group"'),
                    ("POST", "/wait", {"topic": "orders", "records": -1}, '"records" must be an integer'),
                    ("POST", "/wait", {"topic": "orders", "group": ""}, '"group" must be a name'),
                    ("POST", "/wait", {"topic": "orders", "records": 1, "timeout": 1}, 'unknown key "timeout"'),
                    ("GET", "/somewhere", {}, "use /brokers")):
                self.assertIn(sentence, brokers.ask(method, path, **body))

    def test_a_wait_creates_nothing_and_meets_no_error_on_demand(self):
        with Brokers("1", "--security=SASL_SSL", "--set", "super.users=User:bob") as brokers:
            brokers.ask("POST", "/errors", api="Metadata", error="disconnect")
            self.assertEqual(brokers.ask("POST", "/wait", topic="orders", records=0, timeout_ms=120), "after 120 ms, there is no topic orders")
            self.assertEqual(brokers.ask("GET", "/errors")["triggered"], [])

    def test_the_cluster_ends_during_a_wait(self):
        body = b'{"topic": "orders", "records": 1, "timeout_ms": 600000}'
        with socket.socket() as waiting, Brokers("1") as brokers:
            brokers.ask("POST", "/brokers/1/pause")
            waiting.connect(("127.0.0.1", int(brokers.control.rsplit(":", 1)[1])))
            waiting.sendall(b"POST /wait HTTP/1.1\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))
            self.assertEqual(brokers.states(), ["paused"])

    def test_no_unknown_option_is_ignored(self):
        for options, sentence in ((["--set", "my.own.thing=1"], "warning: unknown configuration my.own.thing is ignored"),
                                  (["--security", "TLS"], "SASL_SSL, not `TLS`"), (["--security"], "security must be")):
            with subprocess.Popen([PROGRAM, "--test-cluster", "1", *options], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                  stderr=subprocess.PIPE, text=True) as process:
                process.stdout.readline()
                self.assertIn(sentence, process.communicate(timeout=SECONDS)[1])

    def test_a_folder_with_files_is_rejected_and_left_as_it_is(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "thesis.txt").write_text("important", encoding="ascii")
            done = subprocess.run([PROGRAM, "--test-cluster", "1", "--data", folder], check=False, stdin=subprocess.PIPE, capture_output=True,
                                  text=True, timeout=SECONDS)
            self.assertEqual(done.returncode, 75)
            self.assertIn("must be new or empty", done.stderr)
            self.assertEqual(os.listdir(folder), ["thesis.txt"])

    def test_brokers_end_with_a_process_that_is_killed(self):
        brokers = Brokers("1")
        self.addCleanup(shutil.rmtree, brokers.folder)
        brokers.process.send_signal(signal.SIGKILL)
        brokers.process.wait(SECONDS)
        brokers.process.stdin.close()
        brokers.process.stdout.close()
        deadline = time.monotonic() + SECONDS
        while time.monotonic() < deadline:
            try:
                brokers.connect().close()
            except ConnectionRefusedError:
                return
            except ConnectionResetError:
                pass  # it is ending
        self.fail("the broker is still running")


if __name__ == "__main__":
    unittest.main()
