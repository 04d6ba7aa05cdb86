"""Drives the client through the tasks of `carabiner conform`."""

import ctypes
import json
import socket
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import closing, suppress
from http.client import HTTPConnection

from carabiner_client import CarabinerError, Client
from members import CARABINER, TIMEOUT, free_port, running, until


def test_client_breaks_no_rule():
    port = free_port()

    def ask(method, path):
        with closing(HTTPConnection("127.0.0.1", port, timeout=TIMEOUT)) as connection:
            connection.request(method, path)
            return connection.getresponse().read().decode()

    with running([*CARABINER, "conform", f"--port={port}", "--json"], stdout=subprocess.PIPE) as kit:
        until(lambda: socket.create_connection(("127.0.0.1", port))).close()
        while text := ask("GET", "/task"):
            task = json.loads(text)
            client = Client(f"http://127.0.0.1:{port}", credential=lambda: ask("GET", "/credential"))
            with ThreadPoolExecutor() as pool, client:
                holding = pool.submit(hold, client, task, lambda what: ask("POST", f"/report/{what}"))
                wait([holding], task.get("close", 60_000) / 1000)
            holding.result()
        result = kit.communicate(timeout=TIMEOUT)[0]

    assert kit.returncode == 0, result
    assert json.loads(result)["warnings"] == []


def hold(client, task, report):
    try:
        lease = client.acquire(task["lock"], ttl=task["ttl"] / 1000, wait=task["wait"] / 1000)
    except CarabinerError:
        report("failed")
        return
    lost = threading.Event()
    lease.on_lost(lost.set)
    report(f"held?token={lease.token}")
    if "entity" in task:
        with suppress(CarabinerError):
            client.call("entity.request", entity=task["entity"], key="key", message=1)
    ctypes.PyDLL(None).usleep(task.get("pause", 0) * 1000)  # Keeps the GIL, and so stops all threads.
    report("lost" if not lease.held() or lost.wait(task["hold"] / 1000) else "released")
    with suppress(CarabinerError):
        lease.release()
