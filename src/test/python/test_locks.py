"""The API, against real members."""

import asyncio
import os
import pickle
import queue
import threading
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

import pytest

from carabiner_client import CarabinerError, HeldError, LostError, UnavailableError, WaitTimeoutError
from members import TIMEOUT, until


def test_lease_excludes_others_beyond_its_ttl(client, name, state):
    with client.lock(name, ttl=timedelta(seconds=5)) as first:
        assert state()["holders"][0]["holder"].endswith(f":{os.getpid()}")
        assert client.try_lock(name) is None
        with pytest.raises(WaitTimeoutError), client.lock(name, wait=6):
            pytest.fail("entered without the lock")
    assert not first.held()
    with client.lock(name) as second:
        assert second.token > first.token


def test_waits_are_served_in_order(client, name, state):
    served = []

    async def take(number):
        async with client.alock(name):
            served.append(number)

    async def main():
        tasks = []
        async with client.alock(name):
            for number in range(20):
                tasks.append(asyncio.create_task(take(number)))
                await asyncio.to_thread(until, lambda: state()["waiting"] == len(tasks))
        await asyncio.gather(*tasks)

    asyncio.run(main())
    assert served == list(range(20))


def test_readers_share_and_permits_count(client, name):
    with client.lock(name, shared=True), client.try_lock(name, shared=True):
        assert client.try_lock(name) is None
    with client.lock(f"{name}/pool", limit=3, permits=2), client.try_lock(f"{name}/pool", limit=3):
        assert client.try_lock(f"{name}/pool", limit=3) is None


def test_minimum_hold_outlasts_the_release(client, name, state):
    client.acquire(name, at_least=600).release()

    assert until(lambda: state()["holders"][0].get("kept"))
    assert client.try_lock(name) is None


def test_maximum_hold_frees_the_lock_of_a_holder_that_hangs(client, name, state):
    lost = threading.Event()
    with pytest.raises(LostError, match="maximum hold of 6 s"), client.lock(name, ttl=4, at_most=6) as lease:
        lease.on_lost(lost.set)
        assert until(lambda: state()["holders"][0]["renewals"])
        with client.lock(name, wait=TIMEOUT):
            assert not lease.held()
        assert lost.wait(TIMEOUT)


def test_maximum_hold_ends_before_the_ttl_but_leaves_the_lock_until_the_release(client, name):
    lease = client.try_lock(name, ttl=600, at_most=timedelta(seconds=3))
    until(lambda: not lease.held())

    assert client.try_lock(name) is None
    with pytest.raises(LostError):
        lease.release()
    client.acquire(name, wait=TIMEOUT, at_most=None).release()


def test_maximum_hold_counts_from_the_grant(client, name):
    async def main():
        async with client.alock(name, at_most=4) as lease:
            await asyncio.sleep(0.1)
            return lease.held()

    client.acquire(name, at_least=5).release()
    assert asyncio.run(main())


def test_loss_is_told_off_the_clients_thread_and_raised_at_the_end(client, name, state):
    told = queue.SimpleQueue()
    with pytest.raises(LostError), client.lock(name) as lease:
        lease.on_lost(lambda: told.put(state()["state"]))
        client.call("lock.break", lock=name, reason="test")
        assert told.get(timeout=TIMEOUT) == "free"
        assert not lease.held()
    lease.on_lost(lambda: told.put("late"))
    assert told.get_nowait() == "late"


def test_loss_masks_no_exception(client, name):
    with pytest.raises(KeyError), client.lock(name):
        client.call("lock.break", lock=name, reason="test")
        raise KeyError


def test_block_is_for_one_use_and_release_for_many(client, name):
    block = client.lock(name)
    with block as lease:
        with pytest.raises(RuntimeError, match="entered before"), block:
            pass
        assert lease.held()
        lease.release()
    with pytest.raises(LostError), lease:
        pytest.fail("entered without the lock")


def test_error_survives_pickling(client, name):
    with client.lock(name), pytest.raises(HeldError) as raised:
        client.acquire(name, wait=0)

    copy = pickle.loads(pickle.dumps(raised.value))
    assert (type(copy), copy.code, len(copy.details["holders"])) == (HeldError, "held", 1)


def test_limits_of_the_cluster_are_refused_with_their_field(client, name):
    for field in ("ttl", "at_least"):
        with pytest.raises(CarabinerError, match=rf"{field}: 90000 \(expected: .* to 86400 seconds"):
            client.acquire(name, **{field: 90_000})
    with pytest.raises(CarabinerError, match="too_large"):
        client.call("ping", text="x" * 100_000)


def test_close_ends_waits_and_leaves_a_lease_in_use(cluster, name, state):
    with ThreadPoolExecutor() as pool, cluster.client() as other:
        lease = other.acquire(name, ttl=600)
        waiting = pool.submit(other.acquire, name)
        until(lambda: state()["waiting"])

    assert isinstance(waiting.exception(), UnavailableError)
    assert not lease.held()
    assert state()["holders"][0]["token"] == lease.token
    with pytest.raises(UnavailableError, match="closed"):
        other.acquire(name)
