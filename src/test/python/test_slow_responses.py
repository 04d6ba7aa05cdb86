"""Releases, renewals and waits that take long, against scripted members."""

import asyncio
import gc
import threading
import time
import types
from concurrent.futures import ThreadPoolExecutor

import pytest

from carabiner_client import Client, UnavailableError
from members import TIMEOUT, until
from scripted import NO_QUORUM, slow, working


def silent_on(*ops):
    return lambda op, args: None if op in ops else working(op, args)


@pytest.fixture
def never_confirming(scripted, monkeypatch):
    """Returns a member and its client. Whoever waits for a release there fails the test."""
    monkeypatch.setattr("carabiner_client._lease.RELEASE_TIMEOUT", TIMEOUT)
    member = scripted(silent_on("lock.release"))
    with Client(member.url) as client:
        began = time.monotonic()
        yield member, client
        assert time.monotonic() - began < TIMEOUT
        until(lambda: member.received("lock.release"))
        member.respond_late("lock.release", working)


def test_release_in_a_finalizer_does_not_block_the_clients_thread(never_confirming):
    class Job:
        def __init__(self):
            self.lease, self.cycle = client.acquire("a"), self

        def __del__(self):
            self.lease.release()
            threads.append(threading.current_thread().name)

    _, client = never_confirming
    threads = []
    gc.disable()
    try:
        Job()
        client._engine()._mailbox.post(gc.collect)  # As any allocation on that thread may.
        until(lambda: threads)
    finally:
        gc.enable()

    assert threads == ["carabiner"]


def test_collected_generator_releases_without_a_wait(never_confirming):
    def rows():
        with never_confirming[1].lock("a") as lease:
            yield lease

    lease = next(rows())

    assert not lease.held()


def test_collected_coroutine_releases_without_an_await(never_confirming):
    @types.coroutine
    def suspend(lease):
        yield lease

    async def work():
        async with never_confirming[1].alock("a") as lease:
            await suspend(lease)

    async def main():
        coroutine = work()
        await asyncio.wait([coroutine.send(None)])
        lease = coroutine.send(None)
        coroutine.close()  # As the garbage collector does.
        return lease.held()

    assert not asyncio.run(main())


@pytest.mark.parametrize("way", ["lock", "alock"])
def test_slow_release_is_no_loss_and_is_not_repeated(scripted, way, monkeypatch):
    async def hold():
        async with client.alock("a", ttl=4):
            pass

    monkeypatch.setattr("carabiner_client._lease.RELEASE_TIMEOUT", 4.1)  # The lease's time runs out meanwhile.
    member = scripted(silent_on("lock.release"))
    with Client(member.url) as client:
        if way == "alock":
            asyncio.run(hold())
        else:
            client.acquire("a", ttl=4).release()
        until(lambda: len(member.received("cluster.health")) >= 7)  # Over 4 s.
        member.respond_late("lock.release", working)

    assert (len(member.received("lock.release")), member.connections) == (1, 1)


def with_old_grants(renew):
    """The client must renew such a grant before it uses it (H2)."""

    def script(op, args):
        if op == "lock.acquire":
            return {"result": working(op, args)["result"] | {"ttl": 1}}
        return renew(op, args) if op == "lock.renew" else working(op, args)

    return script


def test_slow_first_renewal_outlasts_the_wait(scripted):
    member = scripted(with_old_grants(slow))
    with ThreadPoolExecutor() as pool, Client(member.url) as client:
        acquiring = pool.submit(client.acquire, "a", wait=0.1)
        until(lambda: member.received("cluster.health"))  # The renewal is 1 s late.
        member.respond_late("lock.renew", working)

        with acquiring.result(TIMEOUT) as lease:
            assert lease.held()


def test_first_renewal_that_takes_longer_than_the_ttl_starts_no_block(scripted):
    member = scripted(with_old_grants(lambda op, args: time.sleep(0.3) or working(op, {"ttl": 200})))
    with Client(member.url) as client:
        with pytest.raises(UnavailableError, match="longer than the ttl"), client.lock("a", ttl=0.2, wait=0):
            pytest.fail("entered with an expired lease")
        until(lambda: member.received("lock.cancel"))


def test_one_refusal_before_a_long_wait_causes_no_failover(scripted):
    def script(op, args):
        if op != "lock.acquire":
            return working(op, args)
        return None if member.received(op)[1:] else NO_QUORUM

    other = scripted(working)
    member = scripted(script, [other])
    with ThreadPoolExecutor() as pool, Client(member.url) as client:
        acquiring = pool.submit(client.acquire, "a")
        until(lambda: len(member.received("ping")) >= 7 or acquiring.done())  # Over 8 s.
        member.respond_late("lock.acquire", working)
        acquiring.result(TIMEOUT).release()

    assert (member.connections, other.connections) == (1, 0)
