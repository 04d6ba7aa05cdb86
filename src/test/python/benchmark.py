"""Measures the client beside redis-py's Lock, in turns. Needs redis-py, and redis-server on the PATH.

The three members sync each write to the folder for temporary files. The one Redis keeps its locks in memory.

PYTHONPATH=src/main/python python src/test/python/benchmark.py
"""

import asyncio
import multiprocessing
import statistics
import subprocess
import tempfile
import time
from contextlib import ExitStack

import redis
import redis.asyncio

from carabiner_client import Client
from members import JAR, free_port, running, until

ROUNDS, SECONDS, WARM_UP_SECONDS = 6, 3, 90
LOADS = ["one thread", "64 tasks, separate locks", "16 tasks, one lock, held for 1 ms"]
POLLING = {"redis-py": 0.1, "redis-py, polling every 1 ms": 0.001}


def measure(side, url, load, seconds):
    """Returns the cycles per second, and the p99 of the waits in milliseconds."""
    if side in POLLING:
        server = (redis if load == LOADS[0] else redis.asyncio).from_url(url)

        def lock(name):
            return server.lock(name, timeout=30, sleep=POLLING[side])
    else:
        lock = Client(url).lock if load == LOADS[0] else Client(url).alock

    async def caller(number, end, waits):
        while (asked := time.perf_counter()) < end:
            if load == LOADS[0]:
                with lock("alone"):
                    waits.append(time.perf_counter() - asked)
            else:
                async with lock("hot" if load == LOADS[2] else f"own/{number}"):
                    waits.append(time.perf_counter() - asked)
                    if load == LOADS[2]:
                        await asyncio.sleep(0.001)

    async def main():
        for duration in (0.3, seconds):  # The first pass connects.
            waits, end = [], time.perf_counter() + duration
            callers = asyncio.gather(*(caller(number, end, waits) for number in range((1, 64, 16)[LOADS.index(load)])))
            await asyncio.wait([callers], timeout=duration)
            cycles = len(waits)  # Waits that are still open count for the p99, but not for the rate.
            await callers
        return cycles / seconds, statistics.quantiles(waits, n=100)[98] * 1000

    return asyncio.run(main())


def start_servers(stack):
    quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
    meshes, urls = [free_port() for _ in range(3)], {}
    for mesh in meshes:
        port = free_port()
        settings = {
            "NAME": "benchmark",
            "PORT": 0,
            "MESH_PORT": mesh,
            "JOIN": ",".join(f"127.0.0.1:{m}" for m in meshes),
        }
        variables = {f"CARABINER_CLUSTER_{key}": str(value) for key, value in settings.items()}
        data = stack.enter_context(tempfile.TemporaryDirectory())
        command = ["java", "-jar", JAR, "node", f"--name=m{port}", f"--port={port}", f"--data-dir={data}"]
        stack.enter_context(running(command, variables, **quiet))
        urls[f"m{port}"] = f"http://127.0.0.1:{port}"
    port = free_port()
    stack.enter_context(running(["redis-server", "--bind", "127.0.0.1", "--port", str(port), "--save", ""], **quiet))
    with Client(*urls.values()) as client:
        client.acquire("first", wait=120).release()
        for url in urls.values():
            measure("Carabiner", url, LOADS[1], WARM_UP_SECONDS / 3)
        leader = urls.pop(until(lambda: client.call("cluster.get")["raft"].get("leader")))
    sides = {"Carabiner, at the leader": leader, "Carabiner, at a follower": urls.popitem()[1]}
    return sides | dict.fromkeys(POLLING, f"redis://127.0.0.1:{port}")


def main():
    with ExitStack() as stack:
        sides = start_servers(stack)
        for load in LOADS:
            results = {side: [] for side in sides if load == LOADS[2] or "polling" not in side}
            for _ in range(ROUNDS):
                for side, rounds in results.items():
                    with multiprocessing.get_context("spawn").Pool(1) as process:
                        rounds.append(process.apply(measure, (side, sides[side], load, SECONDS)))
            for side, rounds in results.items():
                rate, p99 = (
                    f"{statistics.median(each):.1f} ({min(each):.1f} to {max(each):.1f})"
                    for each in zip(*rounds, strict=True)
                )
                print(f"{load} | {side} | {rate} cycles/s | p99 {p99} ms", flush=True)


if __name__ == "__main__":
    main()
