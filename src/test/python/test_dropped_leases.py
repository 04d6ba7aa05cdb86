"""A lease lasts until it is released or its client closes, whatever becomes of the caller's references."""

import asyncio
import gc
import weakref
from contextlib import AsyncExitStack, ExitStack

import pytest

from carabiner_client import Client
from members import until
from scripted import working

TTL = 4


def try_lock_in_a_condition(client):
    assert client.try_lock("a", ttl=TTL)


def bare_acquire(client):
    client.acquire("a", ttl=TTL)


def pop_all(client):
    with ExitStack() as stack:
        stack.enter_context(client.lock("a", ttl=TTL))
        stack.pop_all()


def pop_all_in_a_task(client):
    async def main():
        async with AsyncExitStack() as stack:
            await stack.enter_async_context(client.alock("a", ttl=TTL))
            stack.pop_all()

    asyncio.run(main())


@pytest.mark.parametrize("take", [try_lock_in_a_condition, bare_acquire, pop_all, pop_all_in_a_task])
def test_dropped_lease_of_a_dropped_client_is_renewed(scripted, take):
    member = scripted(working)
    client = Client(member.url)
    take(client)
    dropped = weakref.ref(client)
    del client
    gc.collect()

    until(lambda: member.received("lock.renew"), timeout=2 * TTL)
    dropped().close()
    assert not member.received("lock.release")


def test_lost_lease_that_nobody_releases_is_forgotten(scripted):
    client = Client(scripted(lambda op, args: working(op, {"ttl": 1000})).url)
    client.acquire("a", ttl=1, at_most=0.5)
    dropped = weakref.ref(client)
    del client

    until(lambda: dropped() is None or gc.collect() < 0, timeout=20)


@pytest.mark.parametrize("method", [Client.lock, Client.alock])
def test_block_has_no_truth_value(method):
    with pytest.raises(TypeError, match=r"takes no lock.*try_lock"):
        bool(method(Client("http://127.0.0.1"), "a"))
