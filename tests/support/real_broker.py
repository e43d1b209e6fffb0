# SPDX-License-Identifier: Apache-2.0
"""A `faultline-broker` process for tests, on a free port and with a temporary directory. It always ends with the test."""
import contextlib
import os
import re
import select
import shutil
import signal
import socket
import struct
import subprocess
import tempfile
import time

START_SECONDS = 60


class Broker:
    """A broker process, as a context manager. `lines` is what it has written to stderr so far."""

    def __init__(self, program, *arguments, data=None, port=0, limits=None):
        self.program, self.arguments, self.limits = program, arguments, limits
        self._own_data = None if data else tempfile.mkdtemp(prefix="faultline-test-")
        self.data = data or os.path.join(self._own_data, "log")
        self.port = port
        self.process = None
        self._kept_lines = []
        self._errors = tempfile.TemporaryFile(mode="a+b")  # appends, wherever `lines` is reading

    def __enter__(self):
        return self.start()

    def __exit__(self, *_):
        self.kill()
        self._kept_lines = self.lines
        self._errors.close()
        if self._own_data:
            shutil.rmtree(self._own_data, ignore_errors=True)

    def start(self):
        """Starts it and waits until it listens. Later starts use the same port as the first."""
        self.launch()
        return self.wait_ready()

    def launch(self):
        command = [self.program, "--data", self.data, "--listen", f"127.0.0.1:{self.port}", *self.arguments]
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=self._errors, text=True,
                                        preexec_fn=self.limits)

    def wait_ready(self):
        ready, _, _ = select.select([self.process.stdout], [], [], START_SECONDS)
        line = self.process.stdout.readline() if ready else ""
        if not line.startswith("listening on "):
            self.kill()
            raise RuntimeError("the broker does not start:\n" + "".join(self.lines))
        self.port = int(line.rsplit(":", 1)[1])
        return self

    @property
    def address(self):
        return f"127.0.0.1:{self.port}"

    @property
    def lines(self):
        if self._errors.closed:
            return self._kept_lines
        self._errors.seek(0)
        return self._errors.read().decode().splitlines(keepends=True)

    def told(self, pattern, times=1, seconds=20):
        """Waits until at least `times` parts of its output match `pattern`, and returns them: lines are written
        asynchronously."""
        deadline = time.monotonic() + seconds
        while True:
            found = re.findall(pattern, "".join(self.lines))
            if len(found) >= times or time.monotonic() > deadline:
                return found
            time.sleep(0.02)

    def metrics_port(self):
        return int(self.told(r"event=metrics.started endpoint=\S+:(\d+)")[-1])

    def kill(self):
        """Kills it with kill -9."""
        if self.process and self.process.poll() is None:
            self.process.kill()
        if self.process:
            self.process.wait()
            self.process.stdout.close()

    def stop(self, number=signal.SIGTERM, seconds=60):
        """Sends the signal and returns the exit code."""
        self.process.send_signal(number)
        return self.wait(seconds)

    def wait(self, seconds=60):
        code = self.process.wait(seconds)
        self.process.stdout.close()
        return code

    def resident_bytes(self):
        with open(f"/proc/{self.process.pid}/statm", encoding="ascii") as file:
            return int(file.read().split()[1]) * os.sysconf("SC_PAGESIZE")

    def sockets(self):
        """Returns the number of its open sockets. Files do not count, because it may open one at any time."""
        count = 0
        for entry in os.scandir(f"/proc/{self.process.pid}/fd"):
            with contextlib.suppress(FileNotFoundError):  # it has just been closed
                count += os.readlink(entry.path).startswith("socket:")
        return count

    def cpu_seconds(self):
        with open(f"/proc/{self.process.pid}/stat", encoding="ascii") as file:
            fields = file.read().rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def connect(self, seconds=10):
        return socket.create_connection(("127.0.0.1", self.port), timeout=seconds)


def frame(key, version, correlation, body=b"", client=b"test"):
    """Returns a request with header version 1."""
    header = struct.pack(">hhih", key, version, correlation, len(client)) + client
    return struct.pack(">i", len(header) + len(body)) + header + body


def read_exactly(connection, count):
    data = b""
    while len(data) < count:
        part = connection.recv(count - len(data))
        if not part:
            raise EOFError(f"closed after {len(data)} of {count} bytes")
        data += part
    return data


def read_frame(connection):
    return read_exactly(connection, struct.unpack(">i", read_exactly(connection, 4))[0])


def ask_versions(connection, correlation=1):
    """Sends ApiVersions 0 and returns the seconds until the response."""
    began = time.monotonic()
    connection.sendall(frame(18, 0, correlation))
    answer = read_frame(connection)
    assert struct.unpack(">ih", answer[:6]) == (correlation, 0), answer[:6]
    return time.monotonic() - began


def varint(number):
    """Encodes a number that is not negative: zigzag, then seven bits a byte."""
    number, out = number * 2, b""
    while number > 0x7f:
        out += bytes([number & 0x7f | 0x80])
        number >>= 7
    return out + bytes([number])


def crc32c(data):
    crc = 0xffffffff
    for byte in data:
        crc = CRC32C[(crc ^ byte) & 0xff] ^ crc >> 8
    return crc ^ 0xffffffff


def crc32c_table():
    table = []
    for number in range(256):
        for _ in range(8):
            number = number >> 1 ^ (0x82f63b78 if number & 1 else 0)
        table.append(number)
    return table


CRC32C = crc32c_table()
