#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs the tests of one stock client with the Python environment that contains it.

Usage: run.py BROKER CLIENTS_DIRECTORY ENVIRONMENT SCRIPT [TEST]...
ENVIRONMENT is a virtual environment below CLIENTS_DIRECTORY, "-" for a client that is a program, or "own" for a script that
checks by itself whether its client is installed.
The outcome of each test is stored in CLIENTS_DIRECTORY/results/NAME.json; table.py prints them as a table of clients and
features.
"""
import json
import os
import pathlib
import subprocess
import sys

broker, clients, environment, script, *tests = sys.argv[1:]
here = pathlib.Path(__file__).resolve().parent
python = sys.executable
name = pathlib.Path(script).stem.removesuffix("_test").replace("_", "-")
if environment == "-":
    name = name.removeprefix("crash-")
elif environment != "own":
    name += "" if environment == "newest" else environment.removeprefix(name)
    python = os.path.join(clients, environment, "bin", "python")
results = pathlib.Path(clients) / "results" / f"{name}.json"
has_features = not script.startswith(("cluster_", "crash_", "dump_", "segment_", "engines_", "kafka_streams_", "first_programs_", "streams_", "transactions_", "scripted_", "junit_", "share_", "shop_"))
results.parent.mkdir(parents=True, exist_ok=True)
search = os.pathsep.join([str(here), str(here.parent / "support")])
variables = {**os.environ, "PYTHONPATH": search, "PYTHONDONTWRITEBYTECODE": "1", "FAULTLINE_BROKER": broker,
             "FAULTLINE_CLIENT_RESULTS": str(results)}
if not tests and has_features:
    results.write_text(json.dumps({}), encoding="utf-8")
sys.exit(subprocess.run([python, str(here / script), *tests], env=variables).returncode)
