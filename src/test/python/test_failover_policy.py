"""Rule R3, without sockets or a clock."""

import itertools

import pytest

from carabiner_client import CarabinerError
from carabiner_client._failover import TICK_INTERVAL, FailoverPolicy

HEALTHY = {}
UNAVAILABLE = CarabinerError("unavailable", "")
NO_QUORUM = CarabinerError("unavailable", "", {"noQuorum": True})
RENEWAL = {"timeout": 4000}


class Timeline:
    """A member that answers only pings and probes, unless a test does more."""

    def __init__(self, health=HEALTHY, *, pongs=True, has_others=True):
        self.now = 0
        self.policy = FailoverPolicy(self.now)
        self.pings, self.probes = [], []
        self._health = itertools.cycle(health if isinstance(health, list) else [health])
        self._pongs, self._has_others = pongs, has_others
        self._ids = itertools.count()

    def send(self, op, **args):
        request = next(self._ids)
        self.policy.on_sent(request, op, args, self.now)
        return request

    def exchange(self, op, outcome):
        self.policy.forget(self.send(op))
        self.policy.on_received(self.now)
        self.policy.on_response(op, outcome)

    def run(self, seconds=30, each_tick=lambda: None):
        """Returns when and why the client leaves, or None."""
        for _ in range(round(seconds / TICK_INTERVAL)):
            self.now += TICK_INTERVAL + 1e-6  # A timer is always a little late.
            self.policy.tick(self.now)
            if reason := self.policy.reason_to_leave(has_others=self._has_others):
                return round(self.now, 1), reason
            if self.policy.take_ping():
                self.pings.append(round(self.now, 1))
                if self._pongs:
                    self.policy.on_received(self.now)
            if self.policy.take_probe():
                self.probes.append(round(self.now, 1))
                if (health := next(self._health)) is not None:
                    self.policy.on_received(self.now)
                    self.policy.on_probe_response(health)
            each_tick()
        return None


def test_silent_member_is_pinged_and_left():
    member = Timeline(pongs=False, has_others=False)

    assert member.run() == (3, "is silent")
    assert member.pings == [1.2]


@pytest.mark.parametrize("wait", [20_000, 20_000.0])
def test_open_wait_is_not_late_until_it_ends(wait):
    member = Timeline(health=None)
    member.send("lock.acquire", wait=wait)

    assert member.run() == (24, "is not responding")
    assert member.probes == [21]


def test_slow_member_is_probed_and_gets_more_time():
    member = Timeline()
    member.send("lock.release")

    assert member.run() == (8, "is not responding")
    assert member.probes[:3] == [1, 1.6, 2.2]


def test_probes_end_with_the_lateness():
    member = Timeline()
    request = member.send("lock.release")
    member.run(1)
    member.policy.forget(request)

    assert member.run() is None
    assert member.probes == [1]


@pytest.mark.parametrize(
    ("health", "has_others", "verdict"),
    [
        (NO_QUORUM, True, (2.4, "keeps refusing requests")),
        (NO_QUORUM, False, (4, "is not responding")),
        ([NO_QUORUM, NO_QUORUM, HEALTHY], False, (8, "is not responding")),
        (UNAVAILABLE, True, (8, "is not responding")),
    ],
)
def test_trust_ends_with_three_probes_in_a_row_without_a_quorum(health, has_others, verdict):
    member = Timeline(health, has_others=has_others)
    member.send("lock.acquire")

    assert member.run() == verdict


@pytest.mark.parametrize(
    ("options", "op", "error", "left_at"),
    [
        ({}, "lock.acquire", UNAVAILABLE, 6.4),
        ({"has_others": False}, "lock.acquire", UNAVAILABLE, None),
        ({}, "lock.acquire", CarabinerError("internal", ""), None),
        ({}, "counter.add", CarabinerError("internal", ""), 6.4),
        ({}, "entity.request", CarabinerError("unavailable", "", {"delivered": False}), None),
        ({}, "entity.request", CarabinerError("unavailable", "", {"delivered": False, "noQuorum": True}), 6.4),
    ],
)
def test_member_that_keeps_refusing_is_left(options, op, error, left_at):
    member = Timeline(**options)
    verdict = (left_at, "keeps refusing requests") if left_at else None

    assert member.run(each_tick=lambda: member.exchange(op, error)) == verdict


def test_refusals_count_only_from_three_in_a_row():
    member = Timeline()
    for outcome in [UNAVAILABLE, UNAVAILABLE, CarabinerError("held", "")] * 2:
        member.exchange("lock.acquire", outcome)

        assert member.run(7) is None


@pytest.mark.parametrize(
    ("op", "verdict"), [("counter.add", (9, "is not responding")), ("members.drain", None), ("lock.break", None)]
)
def test_request_that_cannot_be_repeated_is_late_only_shortly_before_its_end(op, verdict):
    member = Timeline(health=None)
    member.send(op)

    assert member.run() == verdict


@pytest.mark.parametrize(
    ("options", "verdict"),
    [
        ({}, (3, "is late with a renewal")),
        ({"health": NO_QUORUM}, (1.2, "is late with a renewal")),
        ({"health": None, "pongs": False}, (1.8, "is late with a renewal")),
        ({"has_others": False}, (8, "is not responding")),
    ],
)
def test_renewal_moves_while_its_lease_has_the_time(options, verdict):
    member = Timeline(**options)
    member.send("lock.renew", **RENEWAL)

    assert member.run() == verdict


@pytest.mark.parametrize(
    ("leases", "health", "served", "verdict"),
    [
        (200, HEALTHY, "lock.acquire", (3, "is late with a renewal")),
        (201, HEALTHY, "lock.acquire", None),
        (201, HEALTHY, "lock.get", (8, "is not responding")),
        (201, NO_QUORUM, "lock.get", (1.2, "is late with a renewal")),
    ],
)
def test_member_that_works_through_a_burst_may_be_late(leases, health, served, verdict):
    member = Timeline(health)
    member.send("lock.renewAll", leases=[{}] * leases, **RENEWAL)

    assert member.run(each_tick=lambda: member.exchange(served, {})) == verdict


@pytest.mark.parametrize("ticks_before", range(7))
def test_stall_of_the_client_is_not_blamed_on_the_member(ticks_before):
    member = Timeline(health=None, pongs=False)
    member.send("lock.renew", **RENEWAL)
    member.run(ticks_before * TICK_INTERVAL)
    member.now += 60

    assert member.run(TICK_INTERVAL) is None
    assert member.run(2) is not None
