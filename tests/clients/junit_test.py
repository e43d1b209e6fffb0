# SPDX-License-Identifier: Apache-2.0
"""The JUnit extension: its own jar with the Java client and with Spring Kafka. Run by run.py.

Method: JUnit runs the classes in junit/. They start the broker that is in the jar. On other systems the extension starts a container
instead; a program that behaves like `docker run` shows that its arguments are right.
"""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

from driven_case import CLIENTS

HERE = pathlib.Path(__file__).resolve().parent
JARS = pathlib.Path(CLIENTS, "junit")
EXTENSION = sorted(pathlib.Path(CLIENTS).parent.glob("wheels/faultline-junit-*.jar"))
if not shutil.which("javac") or not JARS.is_dir() or not EXTENSION:
    print("skipped: the JDK, Spring Kafka or the extension is missing; ./dev clients installs them")
    sys.exit(77)

# Leaves out what concerns the container, and starts the broker with the arguments after the image. Only this machine can connect.
DOCKER = """#!/bin/sh
while [ "$1" != faultline-broker ]; do shift; done
shift
exec "$FAULTLINE_BROKER" $(echo "$@" | sed 's/0\\.0\\.0\\.0/127.0.0.1/g')
"""


class JUnit(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.path = f"{EXTENSION[-1]}:{JARS}/*"
        subprocess.run(["javac", "--release", "17", "-cp", cls.path, "-d", cls.folder / "classes", *HERE.glob("junit/*.java")],
                       check=True)

    def run_tests(self, *options, selected, **variables):
        """Returns the output, and the number of tests that were successful. None may fail."""
        command = ["java", "-XX:TieredStopAtLevel=1", *options, "-cp", f"{self.folder}/classes:{self.path}",
                   "org.junit.platform.console.ConsoleLauncher", "execute", *selected, "--disable-banner", "--disable-ansi-colors"]
        done = subprocess.run(command, capture_output=True, text=True, check=False, env={**os.environ, **variables})
        self.assertEqual(done.returncode, 0, done.stdout[-10_000:] + done.stderr[-10_000:])
        return done.stdout + done.stderr, int(re.search(r"(\d+) tests successful", done.stdout)[1])

    def test_with_the_java_client(self):
        self.assertEqual(self.run_tests(selected=["--select-class", "JavaClientTest"])[1], 6)

    def test_with_spring_kafka(self):
        self.assertEqual(self.run_tests(selected=["--select-class", "SpringKafkaTest"])[1], 1)

    def test_with_several_spring_classes(self):
        classes = ("SpringClassesTest", "SpringSecureTest", "SpringOneInstanceTest")
        self.assertEqual(self.run_tests(selected=[f"--select-class={each}" for each in classes])[1], 5)

    def test_in_a_container(self):
        docker = self.folder / "docker"
        docker.write_text(DOCKER, encoding="ascii")
        docker.chmod(0o755)
        output, count = self.run_tests("-Dfaultline.container=true", selected=["--select-method",
                                       "JavaClientTest#the_others_take_over(faultline.junit.Cluster)"],
                                       PATH=f"{self.folder}:{os.environ['PATH']}")
        self.assertEqual(count, 1)
        self.assertIn("starting the container image faultline-broker", output)


if __name__ == "__main__":
    unittest.main()
