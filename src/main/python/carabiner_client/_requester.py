"""What a task needs to make requests while sockets come and go."""

import copy
import math
import os
from collections.abc import Callable

from ._alarm import Alarm
from ._errors import CarabinerError, HeldError, Json, LostError, Outcome, WaitTimeoutError, client_closed, failure
from ._failover import AT_MOST_ONCE_OPS, seconds_in
from ._link import Link
from ._runtime import URGENT_SHARE, backoff, now
from ._socket import Socket
from ._terms import millis

RESPONSE_TIMEOUT = 4  # How long after its wait a request may be refused, or lack its first connection (L2).
_FAILOVER_TIMEOUT = 2.5  # How long after its wait an acquire may lack a later one.
_UNSERVED_TIMEOUT = 4.8  # The client leaves a stuck member after 4 s, and the next one needs time to grant.
CALL_TIMEOUT = 10  # Even a busy member responds within this time.
UNKNOWN_OUTCOMES = ("unavailable", "internal")

_LOCK_OPS = ("lock.acquire", "lock.renew", "lock.release", "lock.cancel")
_SERVED_OUTCOMES = (dict, HeldError, WaitTimeoutError, LostError)


class Requester:
    """Owned by the client's thread. The task's creator subscribes `wake` to the link."""

    def __init__(self, link: Link, called_at: float) -> None:
        self.link = link
        self.stopped = False  # While this is set, all waits end at once.
        self.ending = False  # Once this is set, `stop` does nothing, so that it cannot interrupt `give_back`.
        self.wait_end = math.inf  # Of the acquire that this task makes, if any.
        self._called_at = called_at
        self._alarm = Alarm()
        self.wake = self._alarm.wake
        self.end_listeners: list[Callable[[], object]] = [self._alarm.cancel]  # Cheaper than callbacks of the task.

    def stop(self) -> None:
        if not self.ending:
            self.ending = self.stopped = True
            self.wake()

    def can_wait_until(self, time: float) -> bool:
        """Whether it costs nothing but time if the next try comes only then."""
        return False

    def bounded(self, until: float) -> float:
        """Returns that time, or the earlier one at which an acquire gives up. Each served request postpones that."""
        return min(until, max(self.wait_end, self.link.served_at) + _UNSERVED_TIMEOUT, self.wait_end + CALL_TIMEOUT)

    def acquire_deadline(self) -> float:
        """Returns when an acquire gives up if it gets no connection."""
        if self.link.disconnected_at == -math.inf:
            return self.wait_end + RESPONSE_TIMEOUT
        return max(self.wait_end, self.link.disconnected_at) + _FAILOVER_TIMEOUT

    def note_response(self, op: str, outcome: Outcome) -> None:
        if op in _LOCK_OPS and isinstance(outcome, _SERVED_OUTCOMES):
            self.link.served_at = now()

    async def pause(self, until: float) -> None:
        """Returns at that time, or when anything has changed."""
        if not self.stopped:
            await self._alarm.sleep_until(until)

    async def connected(self, until: float) -> Socket:
        while not self.stopped:
            if self.link.socket:
                return self.link.socket
            if self.link.refused_at >= self._called_at or now() >= self.bounded(until):
                raise copy.copy(self.link.failure)  # Each caller adds its own traceback.
            await self.pause(self.bounded(until))
        raise client_closed()

    async def ask(self, socket: Socket, op: str, args: Json, until: float) -> Outcome | None:
        """Sends a request once. Returns None if it gets no response."""
        outcome: Outcome | None = None

        def respond(response: Outcome) -> None:
            nonlocal outcome
            outcome = response
            self.note_response(op, response)
            self.wake()

        def on_closed(_: object) -> None:
            self.wake()

        request = socket.send(op, args, respond)
        outlasts_failover = op in AT_MOST_ONCE_OPS  # No other member can respond to it.
        if outlasts_failover:
            socket.closed.add_done_callback(on_closed)
        while outcome is None:
            is_gone = socket.closed.done() if outlasts_failover else self.link.socket is not socket
            if is_gone or self.stopped or now() >= (end := self.bounded(until)):
                socket.forget(request)
                break
            await self.pause(end)
        socket.closed.remove_done_callback(on_closed)
        return outcome

    async def call_once(self, op: str, args: Json, tell: Callable[[Outcome], None]) -> None:
        wait, own_id, is_acquire = seconds_in(args, "wait"), None, op == "lock.acquire"
        if is_acquire:
            self.wait_end = self._called_at + wait
        try:
            socket = await self._checked_socket(self.acquire_deadline() if is_acquire else now() + CALL_TIMEOUT)
        except CarabinerError as error:
            tell(error)
            return
        if is_acquire:
            if wait:
                args["wait"] = max(1, millis(self.wait_end - now()))
            if args.get("leaseId") is None:
                own_id = args["leaseId"] = new_lease_id()
        outcome = await self.ask(socket, op, args, now() + wait + CALL_TIMEOUT)
        if outcome is None:
            outcome = failure("internal", f"{op} may or may not have been executed")
        tell(outcome)
        if own_id and isinstance(outcome, CarabinerError) and outcome.code in UNKNOWN_OUTCOMES:
            ids = {"lock": args.get("lock"), "leaseId": own_id}  # The caller cannot cancel without this ID (L4).
            await self.give_back("lock.cancel", lambda: ids, now() + CALL_TIMEOUT)

    async def give_back(self, op: str, args: Callable[[], Json], until: float) -> Outcome | None:
        """Sends a release or a cancel until its outcome is known (L5). Returns None if it never is."""
        self.ending, self.stopped, self.wait_end = True, False, math.inf
        pauses, is_retry = backoff(), False
        while now() < until:
            if not (socket := self.link.socket):
                await self.pause(until)
                continue
            outcome = await self.ask(socket, op, args(), now() + CALL_TIMEOUT)
            if isinstance(outcome, LostError) and (is_retry or outcome.details.get("repeated")):
                return {}  # An earlier try may have succeeded.
            if isinstance(outcome, dict) or (outcome and outcome.code not in (*UNKNOWN_OUTCOMES, "too_many")):
                return outcome
            is_retry = True
            await self.pause(now() + (URGENT_SHARE * next(pauses) if outcome else 0))
        return None

    async def _checked_socket(self, until: float) -> Socket:
        """A request that is sent only once must not be the one that finds a broken connection."""
        socket = await self.connected(until)
        if not socket.failover.needs_connection_check(now()):
            return socket
        if await self.ask(socket, "ping", {}, now() + RESPONSE_TIMEOUT) is not None:
            socket.failover.on_connection_checked()
        return await self.connected(now() + RESPONSE_TIMEOUT)


def new_lease_id() -> str:
    return os.urandom(16).hex()
