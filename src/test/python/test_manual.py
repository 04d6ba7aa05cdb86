"""Runs each example of the Python package in the manual."""

import os
import re
import socket
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest

from members import ROOT, TIMEOUT, python, run, running, until


def examples(page, folder="src/site/markdown"):
    return re.findall(r"(?s)```python\n(.*?)```", (ROOT / folder / f"{page}.md").read_text(encoding="utf-8"))


THREADS, TASKS, WITH_MEMBER = examples("python")
FASTAPI, WITH_MOCK, LEADER = examples("python-recipes")
(JOB,) = examples("run-once")
(README,) = examples("README", folder=".")


def test_threads(cluster):
    assert cluster.run_python(THREADS) == ["5"]


def test_readme(cluster):
    assert cluster.run_python(README.replace('"http://127.0.0.1:8080"', ""))[:3] == ["billing", "with", "token"]


def test_tasks(cluster):
    assert cluster.run_python(TASKS).count("token") == 3


def test_fastapi_books_each_seat_once_for_more_requests_than_it_has_threads(cluster, tmp_path):
    httpx = pytest.importorskip("httpx", reason="only the oldest Python has the frameworks")
    (tmp_path / "flights.py").write_text(FASTAPI)
    with socket.create_server(("127.0.0.1", 0)) as server:
        url = "http://{}:{}/flights/7/seats".format(*server.getsockname())
        command = [sys.executable, "-m", "uvicorn", "flights:app", "--ws=none", f"--fd={server.fileno()}"]
        with (
            running(command, cluster.variables, cwd=tmp_path, pass_fds=[server.fileno()]),
            httpx.Client(timeout=TIMEOUT, trust_env=False) as http,
            ThreadPoolExecutor(60) as pool,
        ):
            seats = [response.json()["seat"] for response in pool.map(http.post, [url] * 60)]

    assert sorted(seats) == list(range(1, 61))


def test_job_runs_once(cluster):
    assert [cluster.run_python(JOB) for _ in range(2)] == [["writing", "the", "report"], []]


def test_leader_is_replaced_after_a_loss_and_after_its_death(cluster, client):
    def token(process):
        return int(process.stdout.readline().split()[-1])

    with ExitStack() as stack:
        first = stack.enter_context(running(python(LEADER), cluster.variables, stdout=subprocess.PIPE))
        first_token = token(first)
        second = stack.enter_context(running(python(LEADER), cluster.variables, stdout=subprocess.PIPE))
        until(lambda: client.call("lock.get", lock="leader")["waiting"])
        client.call("lock.break", lock="leader", reason="test")
        second_token = token(second)
        second.kill()

        assert second_token > first_token
        until(lambda: token(first) > second_token)


def run_pytest(folder, example):
    (folder / "flights.py").write_text(FASTAPI)
    (folder / "test_example.py").write_text(example)
    path = {"PATH": f"{ROOT / 'target'}{os.pathsep}{os.environ['PATH']}"}
    return run([sys.executable, "-m", "pytest", "-W", "error::RuntimeWarning"], path, cwd=folder).stdout


def test_fixture_with_a_mock(tmp_path):
    pytest.importorskip("httpx", reason="only the oldest Python has the frameworks")
    assert "2 passed" in run_pytest(tmp_path, WITH_MOCK)


def test_fixture_with_a_member(tmp_path):
    assert "1 passed" in run_pytest(tmp_path, WITH_MEMBER)
