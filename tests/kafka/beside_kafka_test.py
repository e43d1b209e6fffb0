# SPDX-License-Identifier: Apache-2.0
"""The comparison with Apache Kafka itself: each kind of difference between two outcomes must be reported."""
import argparse
import json
import pathlib
import tempfile
import unittest
from typing import Any
from unittest import mock

import beside_kafka as beside
import beside_shipped as shipped


def run(leaders: str = "b1 b2", **changes: Any) -> beside.Run:
    """Returns the outcome of a run. `changes` apply to the producer with acks=all."""
    account: dict[str, Any] = {"refused": {}, "in_doubt": 0, "lost": 0, "longest_silence_ms": 3000}
    return {"account": {"p1": {**account, **changes}, "p2": account},
            "leaders": {"orders-0": [{"leader": name} for name in leaders.split()]}}


class Comparison(unittest.TestCase):
    """Both comparisons, with real and with simulated time."""

    def found(self, real: beside.Run, *simulated: beside.Run) -> list[str]:
        ours = list(simulated) or [run(), run()]
        in_real_time = beside.differences(ours, real)
        self.assertEqual(in_real_time, [each.removesuffix(" with acks=all") for each in beside.unlike(ours, real)])
        return in_real_time

    def test_accepts_an_outcome_that_one_simulated_run_shows(self) -> None:
        self.assertEqual([], self.found(run()))
        self.assertEqual([], self.found(run("b1 b3", lost=7), run(), run("b1 b3", lost=1)))

    def test_reports_each_kind_of_difference(self) -> None:
        self.assertEqual(["leaders"], self.found(run("b1 b3")))
        self.assertEqual(["errors"], self.found(run(refused={"delivery.timeout.ms has passed": 1})))
        self.assertEqual(["losses"], self.found(run(lost=1)))
        self.assertEqual(["losses"], self.found(run(), run(lost=1)))
        self.assertEqual(["silence"], self.found(run(longest_silence_ms=4600)))
        self.assertEqual(["silence"], self.found(run(longest_silence_ms=1000), run(longest_silence_ms=3100)))

    def test_short_silences_are_equal(self) -> None:
        self.assertEqual([], self.found(run(longest_silence_ms=1900), run(longest_silence_ms=10)))

    def test_sees_the_producer_with_acks_1(self) -> None:
        real = run()
        real["account"]["p2"] = {**real["account"]["p2"], "lost": 3, "longest_silence_ms": 9000}
        self.assertEqual(["losses with acks=1", "silence with acks=1"], beside.unlike([run()], real))


class Table(unittest.TestCase):
    def test_a_row_counts_the_seeds_as_expected_and_names_the_others(self) -> None:
        row = beside.fault_row("kill", {1: ([run()], run()), 2: ([run()], run(lost=4)), 5: ([run()], run(lost=2))})
        self.assertIn("| kill | 1 of 3 | 0 / 2 (0..4) | 3 / 3 |", row)
        self.assertIn("losses with acks=all: 2, 5 |", row)

    def test_the_page_has_the_seeds_so_far_if_a_later_one_fails(self) -> None:
        def play_seed(_options: argparse.Namespace, _fault: str, seed: int) -> tuple[list[beside.Run], beside.Run]:
            if seed == 3:
                raise OSError("the disk is full")
            return [run()], run()

        with tempfile.TemporaryDirectory() as folder:
            page = pathlib.Path(folder) / "page.md"
            page.write_text(f"before\n{beside.SEEDS_BEGIN}\nold\n{beside.SEEDS_END}\nafter\n", encoding="utf-8")
            options = argparse.Namespace(only="kill,pause", seeds=4, write=True)
            with mock.patch.object(beside, "PAGE", page), mock.patch.object(beside, "play_seed", play_seed), \
                    self.assertRaises(OSError):
                beside.compare_seeds(options)
            text = page.read_text(encoding="utf-8")
        self.assertIn("| kill | 2 of 2 |", text)
        self.assertIn("| pause | 2 of 2 |", text)
        self.assertNotIn("old", text)
        self.assertTrue(text.startswith("before\n") and text.endswith("\nafter\n"), text)

    def test_a_kept_result_of_kafka_is_not_played_again(self) -> None:
        played: list[tuple[str, ...]] = []

        def play(_faultline: str, _name: str, _acks: str, *more: str) -> beside.Run:
            played.append(more)
            return run()

        with tempfile.TemporaryDirectory() as folder, mock.patch.object(beside, "play", play):
            (pathlib.Path(folder) / "kill-7.json").write_text(json.dumps(run(lost=9)), encoding="utf-8")
            options = argparse.Namespace(faultline="", keep=folder, brokers="kafka-4.4.0")
            self.assertEqual(9, beside.play_seed(options, "kill", 7)[1]["account"]["p1"]["lost"])
            self.assertEqual([], [more for more in played if "--brokers" in more])
            beside.play_seed(options, "kill", 8)
            self.assertEqual(1, len([more for more in played if "kafka-4.4.0" in more]))
            self.assertTrue((pathlib.Path(folder) / "kill-8.json").exists())


def outcome(ms: int = 20000, cause: str = "failover", **damage: int) -> shipped.Json:
    return {"damage": damage, "stalls": {"writes": [ms, cause]}, "controller": "b1", "unknown": ""}


class Shipped(unittest.TestCase):
    def test_brokers_agree_on_kinds_of_damage_and_within_a_quarter_or_three_seconds(self) -> None:
        for ours, real, found in ((outcome(25000, lost=1), outcome(lost=70), []), (outcome(25001), outcome(), ["writes"]),
                                  (outcome(3100, ""), outcome(100, ""), []), (outcome(100, ""), outcome(3101, ""), ["writes"]),
                                  (outcome(lost=1), outcome(doubled=1), ["doubled", "lost"]),
                                  (outcome(cause="no-quorum"), outcome(), ["cause for writes"]),
                                  (outcome(), {**outcome(), "unknown": "set-up"}, ["verdict"])):
            self.assertEqual(found, shipped.differences(ours, real))

    def test_replicas_are_pinned_across_racks(self) -> None:
        brokers = [{"id": name, "rack": name[0]} for name in ("a1", "a2", "b1", "b2")]
        topics = {"t": {"partitions": 2, "replication": 2}, "own": {"replicas": [["a1"]]}}
        self.assertEqual({'topics["t"].replicas': [["a1", "b1"], ["b1", "a2"]]},
                         shipped.pinned({"cluster": {"brokers": brokers}, "topics": topics}))

    def test_rates_fall_by_one_factor_and_only_if_they_are_high(self) -> None:
        clients = [{"type": "consumer"}, {"type": "producer", "rate": "10/s"}, {"type": "producer", "rate": "40/s"}]
        self.assertEqual({"clients[1].rate": "2/s", "clients[2].rate": "8/s"}, shipped.slowed({"clients": clients}))
        self.assertEqual({}, shipped.slowed({"clients": clients[:2]}))

    def test_a_short_plan_has_twelve_seconds_of_faults_and_the_first_restart_of_nodes(self) -> None:
        kills = [{"kind": "kill", "node": node, "at": at} for node, at in (("c", "3s"), ("b1", "4s"), ("b2", "4s"), ("b3", "5s"), ("c", "1m"))]
        scenario = {"cluster": {}, "clients": [{"id": "c", "type": "consumer", "start": "20s"}], "operations": [{"at": "500ms"}, {"at": "15s"}]}
        plan = shipped.shortened(scenario, {"timeline": kills, "set": {}})
        self.assertEqual((kills[:3], "first 15 s"), (plan["timeline"], shipped.extent(plan)))
        self.assertEqual(("14s", [{"at": "500ms"}]), (plan["set"]["clients[0].start"], plan["set"]["operations"]))

    def test_kafka_plays_only_what_is_missing_changed_or_asked_for(self) -> None:
        options = argparse.Namespace(faultline="", write=True)
        kafka = mock.Mock(side_effect=[outcome(lost=1), outcome()])
        with tempfile.TemporaryDirectory() as folder, mock.patch.multiple(
                shipped, KEPT=pathlib.Path(folder) / "kept", refusal=lambda *_: "", play_ours=lambda *_: outcome(), play_on_kafka=kafka):
            for text, replay, result, calls in (("a", "none", "not played", 0), ("a", "missing", "differ: lost", 1),
                                                ("a", "missing", "differ: lost", 1), ("a", "different", "agree", 2),
                                                ("a", "different", "agree", 2), ("b", "none", "not played", 2)):
                self.assertEqual((result, calls), (shipped.row_of(options, shipped.Case("x", text, {}, 0), replay)[0], kafka.call_count))


if __name__ == "__main__":
    unittest.main()
