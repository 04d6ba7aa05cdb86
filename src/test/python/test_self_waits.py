"""A wait for a lock of its own thread is logged, and goes on."""

import asyncio
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from carabiner_client import WaitTimeoutError
from members import TIMEOUT, until

WARNING = "may never end"


def nested_blocks(first, second, name, wait):
    with first.lock(name), second.lock(name, wait=wait):
        pass


def nested_async_blocks(first, second, name, wait):
    async def main():
        async with first.alock(name), second.alock(name, wait=wait):
            pass

    asyncio.run(main())


def block_of_a_child_task(first, second, name, wait):
    async def main():
        async with first.alock(name):
            await asyncio.gather(second.alock(name, wait=wait).__aenter__())

    asyncio.run(main())


def blocking_locks_in_two_tasks(first, second, name, wait):
    async def work(client, wait):
        with client.lock(name, wait=wait):
            await asyncio.sleep(0)

    async def main():
        await asyncio.gather(work(first, None), work(second, wait))

    asyncio.run(main())


def loop_in_a_block(first, second, name, wait):
    with first.lock(name):
        asyncio.run(second.alock(name, wait=wait).__aenter__())


def test_each_kind_is_logged_once_and_waits_to_its_end(cluster, client, name, caplog):
    kinds = [nested_blocks, nested_async_blocks, block_of_a_child_task, blocking_locks_in_two_tasks, loop_in_a_block]
    with cluster.client() as other, ThreadPoolExecutor(len(kinds) + 1) as pool:
        calls = {f"{name}/{kind.__name__}": (kind, client) for kind in kinds} | {f"{name}/two": (nested_blocks, other)}
        waits = [pool.submit(kind, client, second, lock, 14) for lock, (kind, second) in calls.items()]
        for waiting in waits:
            assert isinstance(waiting.exception(TIMEOUT), WaitTimeoutError)

    assert sorted(record.args[0] for record in caplog.records if WARNING in record.message) == sorted(calls)


def test_thread_of_a_pool_gets_the_lock_that_it_took_for_another(client, name, caplog):
    with ThreadPoolExecutor(1) as pool:
        lease = pool.submit(client.acquire, name).result(TIMEOUT)
        began = time.monotonic()
        waiting = pool.submit(client.acquire, name)
        try:
            until(lambda: WARNING in caplog.text, timeout=30)
            assert time.monotonic() - began < 10
        finally:
            lease.release()
        waiting.result(TIMEOUT).release()


def test_waits_behind_other_threads_and_tasks_are_not_logged(client, name, caplog):
    async def wait():
        with pytest.raises(WaitTimeoutError):
            async with client.alock(name, wait=9):
                pass

    async def main():
        async with client.alock(f"{name}/other"):
            with await asyncio.create_task(client.alock(name).__aenter__()):
                await asyncio.gather(wait(), wait(), asyncio.to_thread(asyncio.run, wait()))

    asyncio.run(main())
    client.close()
    assert WARNING not in caplog.text
