# SPDX-License-Identifier: Apache-2.0
"""Plays every shipped scenario and template on both brokers in simulated time, and compares damage, stalls and their causes."""
import argparse
import collections
import dataclasses
import hashlib
import itertools
import json
import math
import pathlib
import re
import subprocess
import sys
import tempfile
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[2]
KEPT = pathlib.Path(__file__).with_name("on_kafka.jsonl")
KAFKA = "kafka-4.4"
STALL_MS = 8000  # `faultline run` reports no shorter one
SEEDS_MAX = 12
# How a scenario is shortened.
RATE_MAX = 10  # of all producers together, per second
FAULTS_S = 12  # from the first fault on
SETTLE_S = 15
FULL_DISK_S = 3  # Kafka exits and is started again for as long as its disk is full
INTERNAL_PARTITIONS = 3
RESTARTING = ("kill", "stop", "power_loss")
Json = dict[str, Any]


@dataclasses.dataclass
class Case:
    """A scenario whose faults, drawn settings and replicas are fixed by `plan`."""
    name: str
    text: str
    plan: Json
    nodes: int

    def digest(self) -> str:
        return hashlib.sha256(self.text.encode()).hexdigest()[:12]


def ask(faultline: str, *words: str, text: str = "") -> str:
    return subprocess.run([faultline, *words], input=text, capture_output=True, text=True, check=True).stdout


def shipped(faultline: str) -> dict[str, str]:
    files = [file for file in sorted((ROOT / "scenarios").glob("*.json")) if not file.name.endswith(".schema.json")]
    templates = [line.split()[0] for line in ask(faultline, "init", "--list").split("\n\n")[0].splitlines()]
    return {**{file.stem: file.read_text(encoding="utf-8") for file in files},
            **{f"init:{name}": ask(faultline, "init", "--template", name) for name in templates}}


def pinned(scenario: Json) -> Json:
    """Returns settings that place the replicas in turn, on alternating racks. Kafka would begin at a random broker."""
    racks = collections.defaultdict(list)
    for broker in scenario["cluster"]["brokers"]:
        described = {"id": broker} if isinstance(broker, str) else broker
        racks[described.get("rack")].append(described["id"])
    order = [name for names in itertools.zip_longest(*racks.values()) for name in names if name]
    return {f'topics["{name}"].replicas': [[order[(first + i) % len(order)] for i in range(topic.get("replication", 1))]
                                           for first in range(topic.get("partitions", 1))]
            for name, topic in scenario.get("topics", {}).items() if "replicas" not in topic and len(order) > 1}


def seconds(duration: str) -> float:
    units = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1, "m": 60, "h": 3600}
    return sum(float(number) * units[unit] for number, unit in re.findall(r"([\d.]+)([a-z]+)", duration))


def slowed(scenario: Json) -> Json:
    """Returns settings that lower the rates of all producers by the same factor."""
    rates = {index: float(rate[:-2]) for index, client in enumerate(scenario["clients"])
             if client["type"] == "producer" and (rate := client.get("rate", "100/s")).endswith("/s")}
    factor = sum(rates.values()) / RATE_MAX
    return {f"clients[{index}].rate": f"{math.ceil(rate / factor)}/s" for index, rate in rates.items() if factor > 1}


def shortened(scenario: Json, plan: Json) -> Json:
    """Returns a plan that Kafka plays in about a minute. Each start of a node costs as much as 20 simulated seconds."""
    faults, until = plan.get("timeline", []), scenario.get("until", {})
    end = int(min(seconds(until.get("time", "60s")), FAULTS_S + min((seconds(fault["at"]) for fault in faults), default=0)))
    clients = {client["id"] for client in scenario["clients"]}
    restarts = [fault for fault in faults if fault["kind"] in RESTARTING and fault.get("node") not in clients]
    timeline = [{**fault, "for": f"{FULL_DISK_S}s"} if fault["kind"] == "disk_full" else fault for fault in faults
                if seconds(fault["at"]) < end and (fault not in restarts or fault["at"] == restarts[0]["at"])]
    settings = {**plan["set"], **slowed(scenario), "until.time": f"{end}s", "until.settle": f"{SETTLE_S}s"}
    for topic in ("offsets.topic", "transaction.state.log", "share.coordinator.state.topic"):
        if f"{topic}.num.partitions" not in scenario["cluster"].get("config", {}):
            settings[f"cluster.config.{topic}.num.partitions"] = INTERNAL_PARTITIONS
    settings.update({f"clients[{index}].start": f"{end - 1}s" for index, client in enumerate(scenario["clients"])
                     if seconds(client.get("start", "")) >= end})
    if "operations" in scenario:
        settings["operations"] = [each for each in scenario["operations"] if seconds(each.get("at", "")) < end]
    return {**plan, "timeline": timeline, "set": settings}


def prepare(faultline: str, name: str, text: str, is_full: bool = False) -> Case:
    plan = json.loads(ask(faultline, "run", "-", "--plan-out", "-", text=text))
    drawn = plan.get("set", {})
    settings = [f"--set={path}={json.dumps(value)}" for path, value in drawn.items()]
    printed = ask(faultline, "lint", "-", "--canonical", *settings, text=text).splitlines()
    scenario = json.loads("".join(printed[printed.index("{"):]))  # after the warnings
    plan["set"] = {**drawn, **pinned(scenario), "rules": KAFKA, "cluster.whims": False}
    nodes = len(scenario["cluster"]["brokers"]) + len(scenario["cluster"].get("controllers", []))
    return Case(name, text, plan if is_full else shortened(scenario, plan), nodes)


def outcome_of(run: Json) -> Json:
    """Returns what is compared of the result of `faultline run --json`."""
    clients, queues = run["account"].values(), run.get("queues", {}).values()
    damage = {kind.replace("_", " "): sum(client.get(kind, 0) for client in clients)
              for kind in ("lost", "doubled", "out_of_order", "skipped", "read_again")}
    damage["not acked"] = sum(sum(client.get("refused", {}).values()) + client.get("in_doubt", 0) for client in clients)
    damage.update({kind: sum(queue[kind]["count"] for queue in queues) for kind in ("archived", "unfinished")})
    damage["operations missed"] = len(run.get("operations_missed", []))
    damage.update({f"broken {each['id']}": each["violations"] for each in run["report"]["properties"]})
    stalls = {what: [min(STALL_MS, max((each["longest_silence_ms"] for each in clients if each["type"] == kind), default=0)), ""]
              for what, kind in (("writes", "producer"), ("reads", "consumer"))}
    stalls.update({stall["what"]: [stall["ms"], stall["cause"]] for stall in sorted(run["stalls"], key=lambda each: each["ms"])})
    controllers = [reign["leader"] for reign in run["leaders"].get("controller", []) if reign["leader"]]
    return {"damage": {kind: count for kind, count in damage.items() if count}, "stalls": stalls,
            "controller": controllers[0] if controllers else "", "unknown": run["report"]["why_unknown"]}


def play(options: argparse.Namespace, case: Case, *words: str) -> Json:
    """Returns the outcome, or why there is none."""
    with tempfile.TemporaryDirectory() as folder:
        plan = pathlib.Path(folder) / "plan.json"
        plan.write_text(json.dumps(case.plan), encoding="utf-8")
        try:
            done = subprocess.run([options.faultline, "run", "-", "--plan", str(plan), "--json", *words], input=case.text,
                                  capture_output=True, text=True, check=False, timeout=options.timeout)
        except subprocess.TimeoutExpired:
            return {"failed": f"no result after {options.timeout} s"}
    if done.returncode not in (0, 1, 2):
        last = (done.stderr.strip().splitlines() or [""])[-1]
        return {"failed": "needs another release of Kafka" if "./dev kafka" in done.stderr else f"exit code {done.returncode}: {last}"}
    return outcome_of(json.loads(done.stdout))


def play_on_kafka(options: argparse.Namespace, case: Case) -> Json:
    words = ["--seed", str(case.plan["seed"]), "--brokers", "kafka" if '"release"' in case.text else KAFKA]
    if options.keep:
        pathlib.Path(options.keep).mkdir(parents=True, exist_ok=True)
        words += ["--out", f"{options.keep}/{case.name}.flrun", "--app-output", f"{options.keep}/{case.name}.txt"]
    return play(options, case, *words)


def play_ours(options: argparse.Namespace, case: Case, controller: str) -> Json:
    """Uses the first seed that elects the same first controller as Kafka, because the faults may hit it."""
    for seed in range(case.plan["seed"], case.plan["seed"] + SEEDS_MAX):
        ours = play(options, case, "--seed", str(seed))
        if not controller or ours.get("controller", "") in ("", controller):
            break
    return ours


def refusal(faultline: str, case: Case) -> str:
    """Returns the first key that real brokers do not take."""
    done = subprocess.run([faultline, "lint", "-", "--json", "--set", "cluster.software=kafka"], input=case.text,
                          capture_output=True, text=True, check=False)
    return next((each["path"] for each in map(json.loads, done.stdout.splitlines()) if each.get("severity") == "error"), "")


def differences(ours: Json, real: Json) -> list[str]:
    found = sorted(set(ours["damage"]) ^ set(real["damage"]))
    for what in sorted({*ours["stalls"], *real["stalls"]}):
        (own_ms, own_cause), (ms, cause) = (side["stalls"].get(what, [STALL_MS, ""]) for side in (ours, real))
        if abs(own_ms - ms) > max(3000, ms / 4):
            found.append(what)
        elif own_cause and cause and own_cause != cause:
            found.append(f"cause for {what}")
    return found + ["verdict"] * (bool(ours["unknown"]) != bool(real["unknown"]))


def cell(outcome: Json) -> str:
    damage = [kind if kind.startswith("broken") else f"{count} {kind}" for kind, count in outcome["damage"].items()]
    stalls = [f"{what} 8 s or more" if ms == STALL_MS and not cause else f"{what} {ms / 1000:.1f} s {cause}".strip()
              for what, (ms, cause) in outcome["stalls"].items() if ms >= 1000]
    return ", ".join(damage + stalls + ["proves nothing"] * bool(outcome["unknown"])) or "nothing"


def extent(plan: Json) -> str:
    settings = plan.get("set", {})
    if "until.time" in settings:
        return f"first {settings['until.time'].removesuffix('s')} s"
    return "lighter" if any(key.endswith((".rate", ".settle")) for key in settings) else "all"


def load_kept() -> dict[str, Json]:
    lines = KEPT.read_text(encoding="utf-8").splitlines() if KEPT.exists() else []
    return {each["name"]: each for each in map(json.loads, lines)}


def keep(case: Case, real: Json) -> None:
    kept = {**load_kept(), case.name: {"name": case.name, "digest": case.digest(), "outcome": real, "plan": case.plan}}
    KEPT.write_text("".join(json.dumps(kept[name]) + "\n" for name in sorted(kept)), encoding="utf-8")


def row_of(options: argparse.Namespace, case: Case, replay: str) -> list[str]:
    """Returns the result, how much was played, and the outcomes of both brokers. `replay` says when Kafka plays."""
    if key := refusal(options.faultline, case):
        return [f"refused: `{key}`", "", "", ""]
    kept = load_kept().get(case.name, {})
    if replay != "all" and kept.get("digest") == case.digest():
        row = judge(options, dataclasses.replace(case, plan=kept["plan"]), kept["outcome"])
        if replay == "none" or row[0] == "agree" or (replay == "missing" and row[0].startswith("differ")):
            return row
    if replay == "none":
        return ["not played", "", "", ""]
    real = play_on_kafka(options, case)
    if options.write:
        keep(case, real)
    return judge(options, case, real)


def judge(options: argparse.Namespace, case: Case, real: Json) -> list[str]:
    ours = real if "failed" in real else play_ours(options, case, real["controller"])
    if "failed" in ours:
        return [f"not played: {ours['failed']}", "", "", ""]
    found = differences(ours, real)
    return [f"differ: {', '.join(found)}" if found else "agree", extent(case.plan), cell(ours), cell(real)]


def table(rows: dict[str, list[str]]) -> str:
    def agreeing(played: str) -> str:
        results = [row[0] for row in rows.values() if row[1].startswith(played)]
        return f"{results.count('agree')} of {len(results)}"

    counts = collections.Counter(row[0].split(":")[0] for row in rows.values())
    return "\n".join([f"Of {len(rows)}: {', '.join(f'{count} {result}' for result, count in sorted(counts.items()))}.",
                      f"Of the whole runs, {agreeing('all')} agree; of the lighter ones, {agreeing('lighter')}; of the shortened ones, {agreeing('first')}.",
                      f"In {sum(row[2:] == ['nothing'] * 2 for row in rows.values())} of those that agree, nothing happens with either broker.", "",
                      "| scenario | result | played | Faultline's broker | Apache Kafka |", "|---|---|---|---|---|",
                      *(f"| {' | '.join([name, *rows[name]])} |" for name in sorted(rows, key=lambda each: (rows[each][0][0], each)))])


def compare(options: argparse.Namespace) -> dict[str, list[str]]:
    """Plays the scenarios of --only in that order, or all, the cheap ones first."""
    texts = shipped(options.faultline)
    names = options.only.split(",") if options.only else list(texts)
    if unknown := [name for name in names if name not in texts]:
        sys.exit(f"--only {unknown[0]}: expected some of {', '.join(texts)}")
    cases = [prepare(options.faultline, name, texts[name], options.full) for name in names]
    rows = {}
    for case in cases if options.only else sorted(cases, key=lambda each: each.nodes):
        rows[case.name] = row_of(options, case, options.replay)
        print(" | ".join([case.name, *rows[case.name]]), file=sys.stderr, flush=True)
    return rows
