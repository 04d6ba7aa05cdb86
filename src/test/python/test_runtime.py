"""Forks, cancellations, interrupts, garbage, the GIL and exit. Leases of 600 s make a leak fail a test."""

import asyncio
import ctypes
import gc
import random
import subprocess
import threading
import time
from contextlib import closing
from unittest.mock import Mock

import pytest

from carabiner_client import LostError
from members import python, running, until


@pytest.mark.parametrize("ending", ["sys.exit()", "client.close(); lease.release()", "os._exit(0)"])
def test_child_never_ends_its_parents_lease(cluster, name, ending):
    assert cluster.run_python(f"""
        import os, sys
        from carabiner_client import Client
        client = Client()
        with client.lock({name!r}) as lease:
            if os.fork() == 0:
                print(lease.held(), client.try_lock({name!r}))
                {ending}
            else:
                print(os.wait()[1], lease.held(), client.try_lock({name!r}))
        """) == ["False", "None", "0", "True", "None"]


def test_child_keeps_no_wait_of_its_dead_parent(cluster, client, name, state):
    code = python(f"""
        import os, sys, threading
        from carabiner_client import Client
        threading.Thread(target=Client().acquire, args=[{name!r}], daemon=True).start()
        input()
        if os.fork() == 0:
            sys.stdin.read()
        os._exit(0)
        """)
    with client.lock(name), running(code, cluster.variables, stdin=subprocess.PIPE) as parent:
        until(lambda: state()["waiting"])
        print(file=parent.stdin, flush=True)

        until(lambda: not state()["waiting"], timeout=40)  # Before the member would notice the silence.


def test_children_of_multiprocessing_release_before_they_exit(cluster, name):
    assert (
        cluster.run_python(f"""
        import multiprocessing
        from carabiner_client import Client
        client = Client()
        def work():
            with client.lock({name!r}, ttl=600, wait=60):
                print("done")
        work()
        for _ in range(8):
            multiprocessing.get_context("fork").Process(target=work).start()
        """)
        == ["done"] * 9
    )


def test_cancellation_at_any_moment_leaves_nothing(client, name, state):
    phases = set()

    async def cycle():
        while True:
            phase = "wait"
            try:
                async with client.alock(name, ttl=600):
                    phase = "body"
                    await asyncio.sleep(0.002)
                    phase = "release"
            except asyncio.CancelledError:
                phases.add(phase)
                raise

    async def main():
        for _ in range(200):
            task = asyncio.create_task(cycle())
            await asyncio.sleep(10 ** random.uniform(-4, -1))
            task.cancel()
            await asyncio.wait([task])
            assert task.cancelled()

    until(lambda: asyncio.run(main()) or phases == {"wait", "body", "release"})
    until(lambda: state()["state"] == "free")


def test_interrupt_at_each_line_leaves_nothing(cluster, name):
    """But for the edges of the `with`, which no context manager in Python can guard (bpo-29988)."""
    (interrupts,) = cluster.run_python(f"""
        import itertools, sys
        from carabiner_client import Client
        client = Client()
        def cycle():
            with client.lock({name!r}, ttl=600, wait=60):
                pass
        def is_edge(frame, event):
            code = frame.f_code
            begins_exit = code.co_name == "__exit__" and frame.f_lineno <= code.co_firstlineno + 1
            ends_enter = code.co_name in ("__enter__", "_acquire") and event == "return"
            return code is cycle.__code__ or ends_enter or (begins_exit and frame.f_back.f_code is cycle.__code__)
        def trace(frame, event, arg):
            if not is_edge(frame, event) and next(steps) == moment:
                raise KeyboardInterrupt
            return trace
        for moment in itertools.count():
            cycle()
            steps = itertools.count()
            try:
                sys.settrace(trace)
                cycle()
                sys.settrace(None)
                break
            except KeyboardInterrupt:
                pass
        print(moment)
        """)

    assert int(interrupts) > 100


@pytest.mark.parametrize("way", ["lock", "alock"])
def test_interrupt_at_the_end_of_a_block_releases_a_lease_that_is_kept(client, name, state, way):
    leases = []

    def keep(lease):
        leases.append(lease)
        lease.held = Mock(side_effect=KeyboardInterrupt)  # The end of the block calls this first.

    async def main():
        with pytest.raises(KeyboardInterrupt):
            if way == "lock":
                with client.lock(name, ttl=600) as lease:
                    keep(lease)
            else:
                async with client.alock(name, ttl=600) as lease:
                    keep(lease)

    asyncio.run(main())
    until(lambda: state()["state"] == "free")


@pytest.mark.parametrize("call", ["acquire(name)", "call('lock.acquire', lock=name, wait=600_000)"])
def test_interrupt_that_wakes_no_thread_ends_a_wait(cluster, client, name, call):
    """As on Windows, `interrupt_main` only sets a flag."""
    with client.lock(name):
        assert cluster.run_python(f"""
            import _thread, signal, threading, time
            from carabiner_client import Client
            signal.signal(signal.SIGINT, signal.default_int_handler)  # A shell's background job ignores it.
            client, name = Client(), {name!r}
            def interrupt():
                while not client.call("lock.get", lock=name)["waiting"]:
                    time.sleep(0.05)
                _thread.interrupt_main()
            threading.Thread(target=interrupt).start()
            try:
                client.{call}
            except KeyboardInterrupt:
                print("interrupted")
            """) == ["interrupted"]


def test_wait_whose_loop_has_closed_keeps_no_lock(client, name, state):
    async def enter():
        async with client.alock(name, ttl=600):
            pytest.fail("the loop is closed")

    with client.lock(name), closing(asyncio.new_event_loop()) as loop:
        task = loop.create_task(enter())
        loop.run_until_complete(asyncio.sleep(0))
        until(lambda: state()["waiting"])

    until(lambda: state()["state"] == "free")
    assert not task.done()


def test_collected_client_ends_its_thread_after_its_last_lease(cluster, name):
    before = set(threading.enumerate())
    with cluster.client().lock(name) as lease:
        gc.collect()
        (thread,) = (each for each in set(threading.enumerate()) - before if each.name == "carabiner")
    del lease

    until(lambda: not thread.is_alive())


def test_blocked_loop_costs_no_lease(client, name):
    async def main():
        async with client.alock(name, ttl=4) as lease:
            time.sleep(5)
            return lease.held()

    assert asyncio.run(main())


def test_block_is_not_entered_if_its_grant_was_lost_meanwhile(client, name, state, caplog):
    async def enter():
        async with client.alock(name, ttl=4):
            pytest.fail("entered without the lock")

    async def main():
        task = asyncio.create_task(enter())
        await asyncio.sleep(0)
        until(lambda: any(holder["renewals"] for holder in state()["holders"]))
        client.call("lock.break", lock=name, reason="test")
        until(lambda: "was lost" in caplog.text)
        await task

    with pytest.raises(LostError):
        asyncio.run(main())


def test_held_gil_ends_the_lease(client, name):
    with pytest.raises(LostError), client.lock(name, ttl=2) as lease:
        ctypes.PyDLL(None).sleep(2)
        held = lease.held()
    assert not held


def test_exit_leaves_the_lease_of_a_daemon_thread(cluster, name, state):
    cluster.run_python(f"""
        import threading, time
        from carabiner_client import Client
        client, inside = Client(), threading.Event()
        def work():
            with client.lock({name!r}, ttl=600):
                inside.set()
                time.sleep(600)
        threading.Thread(target=work, daemon=True).start()
        inside.wait()
        """)

    assert state()["state"] == "held"


def test_thread_can_connect_after_the_main_thread_has_ended(cluster, name):
    assert cluster.run_python(f"""
        import threading
        from carabiner_client import Client
        def work():
            threading.main_thread().join()
            with Client().lock({name!r}):
                print("done")
        threading.Thread(target=work).start()
        """) == ["done"]
