"""When the client leaves a member, and when an acquire gives up, against scripted members."""

import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest

from carabiner_client import CarabinerError, Client, UnavailableError
from members import TIMEOUT, python, running, until
from scripted import NO_QUORUM, TOKEN, cut_off, slow, stuck, working


@pytest.fixture
def pool():
    with ThreadPoolExecutor() as pool:
        yield pool


@pytest.fixture
def patient(monkeypatch):
    """On a busy machine, a failover may take longer than the bound."""
    monkeypatch.setattr("carabiner_client._requester._UNSERVED_TIMEOUT", TIMEOUT)


def test_slow_member_keeps_the_client_despite_one_probe_without_a_quorum(scripted, pool, patient):
    def script(op, args):
        return NO_QUORUM if op == "cluster.health" and len(member.received(op)) == 1 else slow(op, args)

    other = scripted(working)
    member = scripted(script, [other])
    with Client(member.url) as client:
        acquiring = pool.submit(client.acquire, "a", wait=0)
        until(lambda: len(member.received("cluster.health")) >= 7 or acquiring.done())  # Over 4 s.
        member.script = working
        member.respond_late("lock.acquire", working)
        acquiring.result(TIMEOUT).release()

    assert (member.connections, other.connections) == (1, 0)


def test_member_without_a_quorum_is_left_after_three_probes(scripted):
    member = scripted(cut_off, [scripted(working)])

    with Client(member.url) as client, client.lock("a", wait=TIMEOUT):
        assert len(member.received("cluster.health")) >= 3


def test_stuck_member_is_left_in_time_for_the_next_to_grant(scripted, patient):
    other = scripted(working)
    member = scripted(stuck, [other])

    with Client(member.url) as client, client.lock("a", wait=0):
        assert other.received("lock.acquire") == member.received("lock.acquire")
        assert len(member.received("cluster.health")) == 1


def leave_with_a_change_in_flight(scripted, pool, client_of):
    """Returns the member that has stalled, the next one, and the future of the change."""
    other = scripted(working)
    member = scripted(lambda op, args: None, [other])
    adding = pool.submit(client_of(member).call, "counter.add", counter="c", delta=1)
    until(lambda: other.connections)
    return member, other, adding


@pytest.fixture
def client_of():
    with ExitStack() as stack:
        yield lambda member: stack.enter_context(Client(member.url))


def test_change_gets_its_response_from_the_member_that_was_left(scripted, pool, client_of):
    member, other, adding = leave_with_a_change_in_flight(scripted, pool, client_of)
    until(lambda: other.received("ping"))  # By now, a socket without a change would be closed.

    member.respond_late("counter.add", lambda op, args: {"result": {"value": 1}})

    assert adding.result(TIMEOUT) == {"value": 1}
    assert not other.received("counter.add")


def test_change_without_a_response_from_the_member_that_was_left_is_unknown(scripted, pool, client_of, monkeypatch):
    monkeypatch.setattr("carabiner_client._socket._DRAIN_TIMEOUT", 0.1)
    monkeypatch.setattr("carabiner_client._requester.CALL_TIMEOUT", 2 * TIMEOUT)
    _, other, adding = leave_with_a_change_in_flight(scripted, pool, client_of)

    assert adding.exception(TIMEOUT).code == "internal"
    assert not other.received("counter.add")


@pytest.mark.parametrize("op", ["lock.get", "counter.add"])
def test_first_call_after_a_suspension_gets_a_new_connection(scripted, op):
    other = scripted(working)
    member = scripted(working, [other])
    code = python(f"""
        import ctypes
        from carabiner_client import Client
        client = Client({member.url!r})
        client.call("ping")
        libc = ctypes.PyDLL(None)  # It keeps the GIL, and so suspends all threads.
        libc.write(1, b"suspended\\n", 10), libc.getchar(), libc.sleep(1)
        print(client.call({op!r})["token"])
        """)
    with running(code, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        process.stdout.readline()
        member.script = lambda op, args: None

        assert process.communicate("\n", TIMEOUT)[0] == f"{TOKEN}\n"
    assert (len(member.received(op)), len(other.received(op))) == (0, 1)


def seconds_to_fail(call):
    """Returns the time and the error. Upper limits are loose, for a busy machine."""
    began = time.monotonic()
    with pytest.raises(CarabinerError) as raised:
        call()
    return time.monotonic() - began, raised.value


@pytest.mark.parametrize(
    ("acquire", "code"),
    [
        (lambda client: client.acquire("a", wait=0.2), "unavailable"),
        (lambda client: client.call("lock.acquire", lock="a", wait=200), "internal"),
    ],
    ids=["lease", "call"],
)
def test_unserved_acquire_ends_at_the_bound_and_its_late_grant_is_canceled(scripted, acquire, code):
    member = scripted(slow)
    with Client(member.url) as client:
        seconds, error = seconds_to_fail(lambda: acquire(client))
        member.respond_late("lock.acquire", working)
        until(lambda: member.received("lock.cancel"), timeout=20)
        member.respond_late("lock.cancel", cut_off)
        until(lambda: len(member.received("lock.cancel")) > 1)
        member.respond_late("lock.cancel", working)

    assert 5 <= seconds < 6.9
    assert error.code == code
    assert member.received("lock.cancel")[-1] == {"lock": "a", "leaseId": member.received("lock.acquire")[0]["leaseId"]}


def test_failover_does_not_prolong_the_bound(scripted):
    other = scripted(stuck)
    with Client(scripted(stuck, [other]).url) as client:
        seconds, error = seconds_to_fail(lambda: client.try_lock("a"))
        until(lambda: other.received("lock.cancel"))
        other.respond_late("lock.cancel", working)

    assert 4.8 <= seconds < 6.7
    assert isinstance(error, UnavailableError)


def test_refused_acquire_keeps_its_shorter_bound(scripted, patient):
    member = scripted(lambda op, args: slow(op, args) if member.received("lock.acquire")[1:] else cut_off(op, args))
    with Client(member.url) as client:
        seconds, error = seconds_to_fail(lambda: client.try_lock("a"))

    assert 4 <= seconds < 8
    assert isinstance(error, UnavailableError)


def test_acquire_outlasts_the_bound_while_others_are_served_but_not_for_ever(scripted):
    member = scripted(working)
    with Client(member.url) as client, client.lock("a", ttl=6):
        member.script = lambda op, args: None if op == "lock.acquire" else working(op, args | {"ttl": 6000})
        seconds, error = seconds_to_fail(lambda: client.try_lock("b"))

    assert 10 <= seconds < 14
    assert isinstance(error, UnavailableError)


def test_renewals_and_the_release_carry_the_token(scripted):
    def script(op, args):
        # The grant is old, so that it is renewed before its use (H2).
        return {"result": working(op, args)["result"] | {"ttl": 1 if op == "lock.acquire" else 6000}}

    member = scripted(script)
    with Client(member.url) as client, client.lock("a"):
        (lease,) = until(lambda: member.received("lock.renewAll"))[0]["leases"]

    assert lease == {"lock": "a", "leaseId": member.received("lock.acquire")[0]["leaseId"], "token": TOKEN}
    assert member.received("lock.renew") == member.received("lock.release") == [lease]
