# SPDX-License-Identifier: Apache-2.0
"""Goal: unmodified services and their clients run in the simulator: HTTP with FastAPI and with gunicorn, gRPC, faust,
ASP.NET Core, rsyslog, and the databases Redis and PostgreSQL. Method: orders go through the service to Kafka or back while a broker is killed.
The exit code of the client is the verdict; the service beside it runs until the end.

Usage: services_test.py FAULTLINE CLIENTS_DIRECTORY [TEST..]
"""
import json
import os
import pathlib
import platform
import shutil
import subprocess
import sys
import tempfile
import unittest
from typing import Any, cast

from stock_programs import HERE, why_no_postgresql

FAULTLINE, PYTHON = os.path.abspath(sys.argv[1]), pathlib.Path(sys.argv[2]).absolute() / "servers" / "bin" / "python"
SERVICES = HERE / "services"
DOTNET, RSYSLOG = (PYTHON.parents[2] / "dotnet/lib/dotnet/dotnet").resolve(), PYTHON.parents[2] / "rsyslog/usr"


def account(*options: str) -> dict[str, Any]:
    """Returns the accounts of a run that has held."""
    run = subprocess.run([FAULTLINE, "run", HERE / "services.json", "--json", *options], capture_output=True, text=True, check=False, cwd=SERVICES)
    assert run.returncode == 0, run.stdout + run.stderr
    return cast(dict[str, Any], json.loads(run.stdout)["account"])


class Case(unittest.TestCase):
    def place_orders(self, shop: str, buyer: str) -> None:
        felt = account("--app", f"shop={shop}", "--app", f"buyer={PYTHON} {buyer}", "--exit", "buyer=0")
        self.assertEqual((felt["shop"]["acked"], felt["shop"]["lost"]), (20, 0))
        self.assertEqual((felt["buyer"]["ended"], felt["shop"]["ended"]), (1, 0))


class Quick(Case):
    def test_fastapi(self) -> None:
        self.place_orders(f"{PYTHON} fastapi_shop.py", "buyer.py")

    def test_grpc(self) -> None:
        self.place_orders(f"{PYTHON} grpc_shop.py", "grpc_buyer.py")


    def test_faust(self) -> None:
        felt = account("--app", f"invoices={PYTHON} faust_invoices.py worker --without-web")
        self.assertGreaterEqual(felt["invoices"]["acked"], felt["web"]["acked"])
        self.assertEqual((felt["invoices"]["lost"], felt["invoices"]["skipped"]), (0, 0))

    @unittest.skipUnless(shutil.which("redis-server"), "needs redis-server in the PATH")
    def test_redis(self) -> None:
        felt = account("--app", "cache=redis-server --protected-mode no", "--app", f"stock={PYTHON} redis_stock.py", "--exit", "stock=0")
        self.assertGreaterEqual(felt["stock"]["read"], 200)


class Heavy(Case):
    @unittest.skipIf(why_no_postgresql(), why_no_postgresql())
    def test_postgresql(self) -> None:
        felt = account("--app", "db=./postgres.sh", "--app", f"shop={PYTHON} outbox.py", "--exit", "shop=0")
        self.assertEqual((felt["shop"]["acked"], felt["shop"]["lost"]), (50, 0))

    @unittest.skipIf(why_no_postgresql(), why_no_postgresql())
    def test_postgresql_keeps_its_rows(self) -> None:
        blows = ("10ms", "kill"), ("10s", "kill"), ("15s", "power_loss")
        faults = [{"at": at, "kind": kind, "node": "db"} for at, kind in blows]
        run = "time.sleep({}); rows = pg8000.native.Connection('postgres', host='db').run('{}')"
        steps = ["import time, pg8000.native", run.format(8, "CREATE TABLE t AS SELECT 42"), run.format(20, "TABLE t")]
        account("--app", "db=./postgres.sh", "--app", f'test={PYTHON} -c "{"; ".join(steps)}; assert rows == [[42]]"',
                "--exit", "test=0", "--set", f"faults.timeline={json.dumps(faults)}")

    @unittest.skipUnless(DOTNET.exists(), "needs the .NET SDK; ./dev clients installs it")
    def test_aspnet_core_serves_and_shuts_down(self) -> None:
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(SERVICES / "aspnet_shop", folder, dirs_exist_ok=True)
        subprocess.run([DOTNET, "build", "--source", ".", "--disable-build-servers", "-o", "out"], cwd=folder, check=True,
                       env={**os.environ, "DOTNET_CLI_HOME": str(folder), "DOTNET_CLI_TELEMETRY_OPTOUT": "1", "DOTNET_NOLOGO": "1"})
        options = ("--app", f"shop={DOTNET} {folder}/out/shop.dll", "--exit", "shop=0", "--set", "clients[id=shop].stop=20s",
                   "--app", f"buyer={PYTHON} buyer.py", "--exit", "buyer=0")
        account(*options, "--app-output", f"{folder}/printed")
        self.assertIn("shut down after 20 orders", (folder / "printed").read_text(encoding="utf-8"))
        subprocess.run([FAULTLINE, "check", HERE / "services.json", "--seeds", "1..2", "--twice", *options], cwd=SERVICES, check=True)

    @unittest.skipUnless(RSYSLOG.exists(), "needs Debian's rsyslog and rsyslog-kafka; ./dev clients unpacks them")
    def test_rsyslog_relays_after_a_kill(self) -> None:
        command = f"{RSYSLOG.parents[2]}/tools/rsyslogd -n -f relay.conf"
        kill = [{"at": "10s", "kind": "kill", "node": "relay", "restart_after": "1s"}]
        felt = account("--app", f"relay={command}", "--set", f"faults.timeline={json.dumps(kill)}")
        self.assertGreater(felt["web"]["acked"], 250)
        self.assertGreaterEqual(felt["relay"]["acked"], felt["web"]["acked"])
        self.assertEqual((0, 0, 0), (felt["relay"]["lost"], felt["relay"]["skipped"], felt["relay"]["ended"]))

    def test_gunicorn(self) -> None:
        self.place_orders(f"{PYTHON} -m gunicorn --workers 2 --timeout 90 --bind 0.0.0.0:8080 gunicorn_shop:shop", "buyer.py")


if platform.machine() != "x86_64" or not PYTHON.exists():
    print("skipped: needs x86-64 and the packages of tests/clients/requirements-servers.txt; ./dev clients installs them")
    sys.exit(77)
unittest.main(argv=[sys.argv[0], *sys.argv[3:]], verbosity=2)
