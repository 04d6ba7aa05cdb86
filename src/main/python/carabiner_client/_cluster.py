"""Decides which cluster a client keeps to, and when it follows another one: rule R6 of the protocol."""

from __future__ import annotations

import math
from collections.abc import Iterable
from dataclasses import replace
from typing import NamedTuple, TypeVar

from ._settings import Address

T = TypeVar("T")

_SILENT_ADDRESS_TIMEOUT = 60  # How long a silent address may still be a member of the own cluster.
_MEMORY_LIMIT = 256


class Identity(NamedTuple):
    name: str
    id: str | None  # A member tells none before its first quorum. The name alone decides then.

    def matches(self, other: Identity) -> bool:
        return self.name == other.name and (not self.id or not other.id or self.id == other.id)

    def __str__(self) -> str:
        return f"{self.name} (id {self.id})" if self.id else self.name


class Answer(NamedTuple):
    """Where an address has led."""

    address: Address
    ip: str
    cluster: Identity
    former_id: str | None = None

    @property
    def resolved(self) -> Address:
        return replace(self.address, host=self.ip)


class OwnCluster:
    """Pure; owned by the client's thread. The own cluster is that of the first welcome that the client has used."""

    def __init__(self, given: list[Address]) -> None:
        self._given = given
        self._own: Identity | None = None
        self._familiar: set[Address] = set()  # Given addresses at which the own cluster has answered, or that it lists.
        self._listed: dict[Address, None] = {}  # All that it has listed, because a given name may resolve to them.
        self._elsewhere: dict[Answer, None] = {}  # The members of other clusters that were met in this outage.
        self._elsewhere_since = math.inf
        self._warned: dict[tuple[Address, Identity], None] = {}

    def copy(self) -> OwnCluster:
        """Any thread may call this, because each of these steps is atomic."""
        twin = OwnCluster(self._given)
        twin._own = self._own
        twin._familiar, twin._listed = self._familiar.copy(), self._listed.copy()
        return twin

    def matches(self, cluster: Identity) -> bool:
        return self._own is None or self._own.matches(cluster)

    def found_own(self, answer: Answer) -> None:
        """Ends the outage."""
        if self._own is None or answer.cluster.id:
            self._own = answer.cluster
        for other in self._elsewhere:  # Those clusters run beside the own one.
            self._familiar.discard(other.address)
            self._listed.pop(other.resolved, None)
        self._elsewhere, self._elsewhere_since = {}, math.inf
        self.listed([answer.address])

    def listed(self, members: Iterable[Address]) -> None:
        for member in members:
            _remember(self._listed, member)
            if member in self._given:
                self._familiar.add(member)

    def found_other(self, answer: Answer, now: float) -> bool:
        """Returns whether this is the first time that the address has led to that cluster."""
        self._elsewhere_since = min(self._elsewhere_since, now)
        _remember(self._elsewhere, answer)
        is_new = (answer.address, answer.cluster) not in self._warned
        _remember(self._warned, (answer.address, answer.cluster))
        return is_new

    def warning(self, answer: Answer) -> str:
        return f"{answer.address} leads to another cluster, {answer.cluster}; this client keeps to {self._own}"

    def choose(
        self, others: list[Answer], now: float, *, ips: dict[Address, list[str]], has_silent: bool
    ) -> Answer | None:
        """Returns the member to follow, after a round over all `ips` that has found the own cluster nowhere."""
        if self._own is None:
            return None
        given = [other for other in others if other.address in self._given]
        chosen = [other for other in others if other.former_id and other.former_id == self._own.id]
        chosen += [other for other in given if self._has_majority(other.cluster, given, ips)]
        if not has_silent or now - self._elsewhere_since >= _SILENT_ADDRESS_TIMEOUT:
            chosen += [other for other in given if other.cluster.name == self._own.name and self._is_familiar(other)]
        return next(iter(chosen), None)

    def follow(self, cluster: Identity) -> str:
        """Returns an error to log."""
        former, self._own = self._own, cluster
        self._familiar, self._listed = set(), {}
        return f"this client now uses the cluster {cluster} instead of {former}; its leases are lost"

    def _has_majority(self, cluster: Identity, given: list[Answer], ips: dict[Address, list[str]]) -> bool:
        def leads_there(address: Address) -> bool:
            """One stale record of a name is not enough. Members may listen on only one version of IP."""
            there = {other.ip for other in given if other.address == address and other.cluster.matches(cluster)}
            versions = [{ip for ip in ips.get(address, []) if (":" in ip) == is_six} for is_six in (False, True)]
            return any(len(records & there) > len(records) / 2 for records in versions)

        addresses = set(self._given)
        return sum(map(leads_there, addresses)) > len(addresses) / 2

    def _is_familiar(self, answer: Answer) -> bool:
        return answer.address in self._familiar or answer.resolved in self._listed


def _remember(newest: dict[T, None], entry: T) -> None:
    newest.pop(entry, None)
    newest[entry] = None
    if len(newest) > _MEMORY_LIMIT:
        del newest[next(iter(newest))]
