"""Sends the renewals that are due at about the same time as one request."""

import asyncio
from collections.abc import Callable

from ._errors import CarabinerError, Json, Outcome, parse_failure
from ._socket import Socket, encode
from ._terms import millis

_GATHERING_DELAY = 0.05
_LEAST_BULK_TTL = 5  # One slow lock can delay the whole response by 2 s.
_LEASE_LIMIT = 200
_ENVELOPE_BYTES = 128
_LEAST_TIMEOUT, _LONGEST_TIMEOUT = 1.8, 8


class Renewals:
    """Owned by the client's thread."""

    def __init__(self) -> None:
        self._batches: dict[tuple[Socket, float], _Batch] = {}

    def send(self, socket: Socket, lease: Json, ttl: float, respond: Callable[[Outcome], None]) -> float:
        """Returns after how many seconds the renewal counts as unanswered (H3)."""
        timeout = min(max(ttl * 2 / 3, _LEAST_TIMEOUT), _LONGEST_TIMEOUT)
        options = {"timeout": millis(timeout)}
        if ttl < _LEAST_BULK_TTL or not socket.offers("lock.renewAll"):
            socket.send("lock.renew", lease | options, respond)
        else:
            key = socket, timeout
            if key not in self._batches:
                self._batches[key] = _Batch(socket, options)
                asyncio.get_running_loop().call_later(_GATHERING_DELAY, lambda: self._batches.pop(key).flush())
            self._batches[key].add(lease, respond)
        return timeout + 1


class _Batch:
    def __init__(self, socket: Socket, options: Json) -> None:
        self._socket = socket
        self._options = options
        self._entries: list[tuple[Json, Callable[[Outcome], None]]] = []
        self._bytes = _ENVELOPE_BYTES

    def add(self, lease: Json, respond: Callable[[Outcome], None]) -> None:
        size = len(encode(lease)) + 1
        if len(self._entries) == _LEASE_LIMIT or (self._entries and self._bytes + size > self._socket.frame_bytes):
            self.flush()
        self._entries.append((lease, respond))
        self._bytes += size

    def flush(self) -> None:
        entries, self._entries, self._bytes = self._entries, [], _ENVELOPE_BYTES

        def distribute(outcome: Outcome) -> None:
            special: dict[int, Outcome] = {}
            if not isinstance(outcome, CarabinerError):
                special |= {entry["index"]: entry for entry in outcome.get("otherTtl", ())}
                special |= {entry["index"]: parse_failure(entry["error"]) for entry in outcome.get("failed", ())}
            for index, (_, respond) in enumerate(entries):
                respond(special.get(index, outcome))

        self._socket.send("lock.renewAll", {"leases": [lease for lease, _ in entries], **self._options}, distribute)
