"""gunicorn, Celery and gevent."""

import socket
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection

import pytest

from members import TIMEOUT, python, run, running, until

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


@pytest.mark.parametrize("workers", ["sync", "gevent"])
def test_gunicorn_with_preload(cluster, count, tmp_path, workers):
    def request(_):
        with closing(HTTPConnection(*server.getsockname(), timeout=TIMEOUT)) as connection:
            connection.request("GET", "/")
            return connection.getresponse().status

    with socket.create_server(("127.0.0.1", 0)) as server:
        flags = ["--preload", "--workers=4", f"--worker-class={workers}", f"--bind=fd://{server.fileno()}"]
        command = [sys.executable, "-m", "gunicorn", *flags, "counter"]
        with (
            running(command, cluster.variables, cwd=tmp_path, pass_fds=[server.fileno()]),
            ThreadPoolExecutor(8) as pool,
        ):
            assert set(pool.map(request, range(100))) == {200}

    assert count() == "100"


def test_celery_with_prefork(cluster, count, tmp_path):
    (tmp_path / "tasks.py").write_text(TASKS)
    (tmp_path / "queue").mkdir()
    run(python("import tasks; [tasks.add.delay(1) for _ in range(40)]"), cluster.variables, cwd=tmp_path)
    flags = ["--pool=prefork", "--concurrency=4", "--max-tasks-per-child=7"]

    with running([sys.executable, "-m", "celery", "-A", "tasks", "worker", *flags], cluster.variables, cwd=tmp_path):
        until(lambda: count() == "40")


def test_gevent_sees_no_running_loop_and_its_child_renews_nothing(cluster, name):
    assert cluster.run_python(f"""
        from gevent import monkey; monkey.patch_all()
        import asyncio, gevent, os
        from carabiner_client import Client
        client, loops = Client(), set()
        acquiring = gevent.spawn(client.acquire, {name!r}, ttl=4)
        while not acquiring.ready():
            loops.add(asyncio._get_running_loop())
            gevent.sleep(0)
        lease = acquiring.get()
        if os.fork():
            gevent.sleep(5)
            print(loops, lease.held())
            os._exit(0)
        with client.lock({name!r}, wait=60) as own:
            print(own.token > lease.token)
        """) == ["{None}", "True", "True"]


def test_gevent_gets_an_exit_that_is_raised_in_the_clients_greenlet(cluster, name):
    assert cluster.run_python(f"""
        from gevent import monkey; monkey.patch_all()
        import gevent, sys
        from carabiner_client import Client
        client = Client()
        try:
            with client.lock({name!r}, ttl=600):
                client._engine()._mailbox.post(sys.exit)  # As a signal handler would.
                gevent.sleep(60)
        except SystemExit:
            with client.lock({name!r}, wait=30):
                print("released")
        """) == ["released"]
