# SPDX-License-Identifier: Apache-2.0
"""Goal: a distributed campaign has the same results as a local one: each seed once, in order, even if workers die. Method: pools
on this machine. One is a Dask cluster with real processes, one of which is killed."""
import os
import pathlib
import signal
import subprocess
from concurrent.futures import Executor, Future, ProcessPoolExecutor, ThreadPoolExecutor
from typing import Any

import pytest

import faultline as fl
from faultline import program

_NO_FENCE = {"rules_off": ["fence_on_fsync_error", "distrust_cache_after_fsync_error"],
             "topics.orders.config.flush.messages": 1, "clients[0].value_size": "9KiB",
             "faults.timeline": [{"at": "1s", "kind": "fsync_error", "files": ".log"}, {"at": "3s", "kind": "power_loss"}]}


class Forgetful(ThreadPoolExecutor):
    """Loses every third piece, like a machine that is shut down."""

    given = 0

    def submit(self, work: Any, /, *arguments: Any, **options: Any) -> Future[Any]:
        self.given += 1
        return super().submit(_lose if self.given % 3 == 0 else work, *arguments, **options)


def _lose(*_: object) -> None:
    raise OSError("the machine is gone")


def test_processes_and_lost_machines_change_nothing(small: dict[str, Any]) -> None:
    here = fl.check(small, seeds=range(40))
    with ProcessPoolExecutor(2) as processes, Forgetful(3) as forgetful:
        for executor in (processes, forgetful):
            there = fl.check(small, seeds=range(40), executor=executor)
            assert list(there) == list(here)
            assert [result.seed for result in there] == list(range(40))


def test_a_failure_is_told_once_and_the_same_by_any_number_of_workers(small: dict[str, Any], tmp_path: pathlib.Path,
                                                                      capfd: pytest.CaptureFixture[str]) -> None:
    told = []
    for workers in (1, 3):
        with ThreadPoolExecutor(workers) as executor:
            campaign = fl.check(small, seeds=range(1, 13), set=_NO_FENCE, executor=executor)
        assert len(campaign.violated) == 12
        told.append(capfd.readouterr().err)
    assert told[0] == told[1]
    assert told[0].count("FAILED ") == 1
    assert "fl.run(scenario, seed=1)" in told[0]


def test_results_come_one_by_one_and_who_has_enough_goes(small: dict[str, Any]) -> None:
    with ThreadPoolExecutor(2) as executor:
        for result in fl.results(small, seeds=range(1_000_000), executor=executor):
            if result.seed == 5:
                break
    assert result == fl.check(small, seeds=range(5, 6))[0]


def test_a_seed_that_crashes_the_simulator_is_counted(small: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> None:
    start = program._start

    def crash(verb: str, *options: str) -> "subprocess.CompletedProcess[str]":
        if verb != "check":
            return start(verb, *options)
        outcomes = next(option for option in options if option.startswith("--results=")).partition("=")[2]
        line = '{"seed":1,"verdict":"unknown","crash":"signal 6","detail":"ASSERT","signature":"crash: ASSERT"}'
        pathlib.Path(outcomes).write_text(f"{{}}\n{line}\n", encoding="utf-8")
        return subprocess.CompletedProcess([], 70, "", "")

    monkeypatch.setattr(program, "_start", crash)
    campaign = fl.check(small, seeds=range(1, 2))
    assert repr(campaign) == "1 seeds: 0 acknowledged records lost; 1 crashed"
    assert repr(campaign[0]).startswith("CRASHED signal 6: ASSERT; RUN ")
    assert campaign[0].report["why_unknown"] == "signal 6: ASSERT"


def test_a_mistake_is_told_before_anybody_works(small: dict[str, Any]) -> None:
    class Idle(Executor):
        def submit(self, *_: Any, **__: Any) -> Any:
            raise AssertionError

    with pytest.raises(fl.ScenarioError, match='"fast" is not a rate'):
        fl.check(small, set={"clients[0].rate": "fast"}, executor=Idle())


def test_dask_loses_a_process_and_no_seed(small: dict[str, Any]) -> None:
    distributed = pytest.importorskip("distributed")
    with (distributed.LocalCluster(n_workers=2, threads_per_worker=1, dashboard_address=None) as cluster,
          distributed.Client(cluster) as client):
        victims = list(client.run(os.getpid).values())
        seeds = []
        for result in fl.results(small, seeds=range(150), executor=client.get_executor()):
            seeds.append(result)
            if len(seeds) == 30:
                os.kill(victims[0], signal.SIGKILL)
        assert victims[0] not in client.run(os.getpid).values()
        episodes = {"seeds": range(2), "set": {"faults.episodes": 3}}
        assert list(fl.check(small, **episodes, executor=client.get_executor())) == list(fl.check(small, **episodes))
    assert [result.seed for result in seeds] == list(range(150))
    assert seeds == list(fl.check(small, seeds=range(150)))


def test_the_museum_is_hunted_through_on_an_executor() -> None:
    with ThreadPoolExecutor(2) as executor:
        found = fl.museum("b31", "b01", shrink=False, executor=executor)
    assert [(exhibit.id, exhibit.good) for exhibit in found] == [("b31", True), ("b01", True)]
