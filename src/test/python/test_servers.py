"""gunicorn, uWSGI and Celery."""

import os
import shutil
import socket
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection

import pytest
import websockets

from members import TIMEOUT, free_port, python, run, running, until

COUNTER = """
import pathlib, time
from carabiner_client import Client

client = Client()

def add(amount):
    with client.lock("servers/counter"):
        file = pathlib.Path("count")
        seen = int(file.read_text())
        time.sleep(0.002)
        file.write_text(str(seen + amount))

def application(environ, start_response):
    add(1)
    start_response("200 OK", [])
    return []

add(0)  # The parent has a connection when it forks.
"""

TASKS = """
import celery, counter

folders = {"data_folder_in": "queue", "data_folder_out": "queue"}
app = celery.Celery(broker="filesystem://", broker_transport_options=folders, worker_prefetch_multiplier=0)
add = app.task(counter.add)
"""


@pytest.fixture
def count(tmp_path):
    (tmp_path / "counter.py").write_text(COUNTER)
    (tmp_path / "count").write_text("0")
    return (tmp_path / "count").read_text


def request(address):
    with closing(HTTPConnection(*address, timeout=TIMEOUT)) as connection:
        connection.request("GET", "/")
        return connection.getresponse().status


@pytest.mark.parametrize("workers", ["sync", "gevent"])
def test_gunicorn_with_preload(cluster, count, tmp_path, workers):
    with socket.create_server(("127.0.0.1", 0)) as server:
        flags = ["--preload", "--workers=4", f"--worker-class={workers}", f"--bind=fd://{server.fileno()}"]
        command = [sys.executable, "-m", "gunicorn", *flags, "counter"]
        with (
            running(command, cluster.variables, cwd=tmp_path, pass_fds=[server.fileno()]),
            ThreadPoolExecutor(8) as pool,
        ):
            assert set(pool.map(request, [server.getsockname()] * 100)) == {200}

    assert count() == "100"


@pytest.mark.parametrize(
    ("flags", "warnings"),
    [
        ([], 1),
        (["--master", "--enable-threads"], 1),
        (["--master", "--enable-threads", "--lazy-apps"], 0),
        (["--master", "--enable-threads", "--py-call-uwsgi-fork-hooks"], 0),
    ],
)
def test_uwsgi_gets_one_warning_for_unsafe_settings(cluster, count, tmp_path, flags, warnings):
    """The uWSGI of Debian 12 and Ubuntu 24.04 has no threads by default. Newer ones always have them."""
    if not shutil.which("uwsgi_python3") and not os.environ.get("CI"):
        pytest.skip("needs uwsgi-plugin-python3")
    (tmp_path / "websockets").symlink_to(websockets.__path__[0])
    avoid_hang = "client.close(); client = Client()" if warnings else ""
    (tmp_path / "counter.py").write_text(f"{COUNTER}with Client() as second: second.call('ping')\n{avoid_hang}")
    address, log = ("127.0.0.1", free_port()), tmp_path / "log"
    command = ["uwsgi_python3", "--http-socket={}:{}".format(*address), "--module=counter", f"--logto={log}"]

    with running([*command, "--die-on-term", *flags], cluster.variables, cwd=tmp_path):
        assert until(lambda: request(address)) == 200

    assert count() == "1"
    assert log.read_text().count("start uWSGI with --enable-threads") == warnings


def test_celery_with_prefork(cluster, count, tmp_path):
    (tmp_path / "tasks.py").write_text(TASKS)
    (tmp_path / "queue").mkdir()
    run(python("import tasks; [tasks.add.delay(1) for _ in range(40)]"), cluster.variables, cwd=tmp_path)
    flags = ["--pool=prefork", "--concurrency=4", "--max-tasks-per-child=7"]

    with running([sys.executable, "-m", "celery", "-A", "tasks", "worker", *flags], cluster.variables, cwd=tmp_path):
        until(lambda: count() == "40")
