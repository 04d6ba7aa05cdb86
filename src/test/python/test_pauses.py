"""How long the client pauses between its tries in an outage, and when it gives up."""

import itertools
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from carabiner_client import Client, UnavailableError
from carabiner_client._runtime import backoff
from members import TIMEOUT, until
from scripted import NO_QUORUM, working


@pytest.fixture
def longest_pauses(monkeypatch):
    """As late in an outage."""
    for module in ("_link", "_holder", "_requester"):
        monkeypatch.setattr(f"carabiner_client.{module}.backoff", lambda: itertools.repeat(5))


def refuse_one_round(member):
    before = member.connections
    member.stop()
    until(lambda: member.connections > before and not member.sockets)
    member.refuses = False


def test_pauses_grow_from_200_ms_to_5_s():
    first, *_, last = itertools.islice(backoff(), 20)

    assert 0.1 <= first <= 0.2
    assert 2.5 <= last <= 5


def test_lease_outlasts_an_outage_that_ends_in_a_long_pause(scripted, longest_pauses):
    member = scripted(working)
    with Client(member.url) as client, client.lock("a", ttl=4.9):
        refuse_one_round(member)

        until(lambda: member.received("lock.renew"), timeout=10)


def test_new_caller_ends_a_long_pause(scripted, longest_pauses):
    member = scripted(lambda op, args: None if op == "lock.acquire" and args["lock"] == "a" else working(op, args))
    with ThreadPoolExecutor() as pool, Client(member.url) as client:
        pool.submit(client.acquire, "a")
        until(lambda: member.received("lock.acquire"))
        refuse_one_round(member)

        client.acquire("b", wait=1).release()


def test_refused_acquire_is_tried_again_although_its_wait_is_shorter_than_the_pause(scripted, longest_pauses):
    member = scripted(lambda op, args: working(op, args) if member.received("lock.acquire")[1:] else NO_QUORUM)
    with Client(member.url) as client:
        client.acquire("a", wait=0.5).release()


def test_without_a_member_an_acquire_fails_before_another_call(scripted):
    member = scripted(working)
    with ThreadPoolExecutor() as pool, Client(member.url) as client:
        client.call("ping")
        member.stop()
        until(lambda: member.connections > 1)
        calling, began = pool.submit(client.call, "lock.get", lock="a"), time.monotonic()

        with pytest.raises(UnavailableError):
            client.try_lock("a")
        assert 2.5 <= time.monotonic() - began < 3.9
        with pytest.raises(UnavailableError):
            client.try_lock("a")
        member.refuses = False
        assert calling.result(TIMEOUT)
