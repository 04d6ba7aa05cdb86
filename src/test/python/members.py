"""Real members, and programs beside them, in processes of their own."""

import os
import random
import shlex
import socket
import ssl
import subprocess
import sys
import textwrap
import time
from contextlib import contextmanager, suppress
from pathlib import Path

from carabiner_client import CarabinerError, Client

ROOT = Path(__file__).resolve().parents[3]
JAR = ROOT / "target/carabiner.jar"
CARABINER = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar", JAR]
TIMEOUT = 120
ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith("CARABINER_")} | {
    "PYTHONPATH": str(ROOT / "src/main/python")
}


def until(condition, timeout=TIMEOUT):
    """Returns the first true result. A failed operation counts as false."""
    deadline = time.monotonic() + timeout
    while time.monotonic() < deadline:
        with suppress(CarabinerError, OSError):
            if result := condition():
                return result
        time.sleep(0.02)
    raise AssertionError(f"still {condition()!r} after {timeout} s")


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


@contextmanager
def running(command, variables=(), **options):
    with subprocess.Popen(command, env=ENVIRONMENT | dict(variables), text=True, **options) as process:
        try:
            yield process
        finally:
            process.terminate()
            with suppress(subprocess.TimeoutExpired):
                process.wait(30)
            process.kill()


def run(command, variables=(), **options):
    environment = ENVIRONMENT | dict(variables)
    done = subprocess.run(command, env=environment, text=True, capture_output=True, timeout=TIMEOUT, **options)
    assert done.returncode == 0, done.stdout + done.stderr
    return done


def python(code):
    return [sys.executable, "-u", "-c", textwrap.dedent(code)]


class Cluster:
    """Three members from `init`, with disks, TLS and tokens. Each has a loopback address of its own."""

    def __init__(self, folder):
        network = f"127.{random.randrange(1, 255)}.{random.randrange(255)}"
        hosts = {name: f"{network}.{number}" for number, name in enumerate("abc", 1)}
        self.root = folder / "shop"
        self.urls = {name: f"https://{host}:8080" for name, host in hosts.items()}
        self.processes = {}
        folders = [f"--install-dir={self.root}/{{name}}", f"--data-dir={folder}/{{name}}"]
        run([*CARABINER, "init", self.root, *map("=".join, hosts.items()), *folders])
        words = shlex.split((self.root / "admin.env").read_text(), comments=True)
        self.variables = dict(word.split("=", 1) for word in words if "=" in word)
        self.token = self.variables["CARABINER_CREDENTIAL"]

    def client(self, *urls, **options):
        tls = ssl.create_default_context(cafile=self.root / "ca.pem")
        return Client(*urls or self.urls.values(), **{"credential": self.token, "tls": tls, **options})

    def start(self, *names, **variables):
        for name in names:
            with open(self.root / f"{name}.log", "w") as log:
                command = [*CARABINER, "node", "--config", self.root / name / "carabiner.yaml"]
                self.processes[name] = subprocess.Popen(command, env=ENVIRONMENT | variables, stdout=log, stderr=log)
        until(lambda: all("carabiner ready" in (self.root / f"{name}.log").read_text() for name in names), 240)
        self.await_whole()

    def await_whole(self):
        """Returns the name of the leader."""
        with self.client() as client:
            raft = until(lambda: (raft := client.call("cluster.get")["raft"])["state"].startswith("whole") and raft)
            return raft["leader"]

    def stop(self, name, how):
        self.processes[name].send_signal(how)
        self.processes[name].wait(TIMEOUT)

    def run_python(self, code):
        done = run(python(code), self.variables)
        assert not any(word in done.stderr for word in ("Traceback", "Exception", "destroyed")), done.stderr
        return done.stdout.split()

    def close(self):
        for process in self.processes.values():
            process.kill()
            process.wait()
