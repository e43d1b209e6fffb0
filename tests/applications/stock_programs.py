# SPDX-License-Identifier: Apache-2.0
"""The programs of this folder, for each stock client: `orders` writes 500 orders and reads them, as a beginner's program
would; `invoices` writes an invoice for each order, in transactions."""
import os
import pathlib
import shutil
import subprocess

HERE = pathlib.Path(__file__).resolve().parent
PROGRAMS = HERE / "programs"
CLIENTS = ("kafka-python", "confluent-kafka", "aiokafka", "kcat", "java", "franz-go")


def why_no_postgresql() -> str:
    """Returns why services/postgres.sh cannot run here, or an empty string."""
    if not shutil.which("initdb") and not any(pathlib.Path("/usr/lib/postgresql").glob("*/bin/initdb")):
        return "needs PostgreSQL"
    if os.getuid() == 0 and subprocess.run("unshare --user true", shell=True, capture_output=True, check=False).returncode:
        return "needs user namespaces, or a user other than root"
    return ""


def java_command(folder: pathlib.Path, program: str, sources: pathlib.Path = PROGRAMS) -> str | None:
    """Compiles the program and returns the command that starts it; None if Java or its client is missing."""
    jars, classes = folder / "kafka-tools", folder / "applications"
    if not shutil.which("javac") or not jars.is_dir():
        return None
    subprocess.run(["javac", "-cp", f"{jars}/*", "-d", classes, sources / f"{program}.java"], check=True)
    return f"java -Xmx256m -XX:+UseSerialGC -cp '{jars}/*:{classes}' {program}"


def command(client: str, folder: pathlib.Path, program: str = "orders") -> str | None:
    """Returns the command that starts the client's program, with the clients that ./dev clients has installed in
    `folder`; None if the client or the program is missing."""
    if client in ("java", "franz-go", "kcat") and program != "orders":
        return None
    if client == "java":
        return java_command(folder, "Orders")
    if client == "franz-go":
        program = folder / "franz-go" / "orders"
        return str(program) if program.exists() else None
    if client == "kcat":
        return f"sh {PROGRAMS}/kcat_orders.sh" if shutil.which("kcat") else None
    python = folder / "newest" / "bin" / "python"
    return f"{python} {PROGRAMS}/{client.replace('-', '_')}_{program}.py" if python.exists() else None
