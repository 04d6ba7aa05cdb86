"""Carries one lease from its acquire to its release.

Invariant: `LeaseState.held` is false before another client can get the lock. So time counts from the sending of
a request (H1), and only the caller begins a release.
"""

import functools
import math
import threading
from collections import deque
from collections.abc import Callable

from . import _log as log
from ._errors import CarabinerError, HeldError, Json, LostError, Outcome, WaitTimeoutError, client_closed, failure
from ._link import Link
from ._renewals import Renewals
from ._requester import CALL_TIMEOUT, RESPONSE_TIMEOUT, UNKNOWN_OUTCOMES, Requester, new_lease_id
from ._runtime import URGENT_SHARE, backoff, chance, now, this_process
from ._socket import Socket
from ._terms import Terms, millis

_CLOCK_DRIFT = 0.01
_STOPPING_TIME = 0.02
_EARLY_RENEWALS_PER_SECOND = 500  # After a failover (R2).


class LeaseState:
    """What a caller shares with the client's thread. No field is ever reset, so they need no lock."""

    def __init__(self, terms: Terms, client: object) -> None:
        self.terms = terms
        self._client = client  # Otherwise it might be collected, and so closed, under this lease.
        self.called_at = now()
        self.process = this_process()
        self.thread = threading.get_ident()
        self.over = False
        self.loss_callbacks: deque[Callable[[], object]] = deque()
        # Written by the caller.
        self.tasks: tuple[object, ...] = ()  # For `alock`, the result of `task_and_ancestors`.
        self.used = False
        self.caller_is_gone: Callable[[], bool] = lambda: False
        # Written by the client's thread.
        self.token = 0
        self.safe_until = -math.inf
        self.loss: str | None = None

    def held(self) -> bool:
        """Call this only after the grant. Once false, it stays false, even if a renewal arrives later (H4)."""
        if now() >= self.safe_until or self.process != this_process():
            self.over = True
        return not self.over

    def run_loss_callbacks(self) -> None:
        while True:
            try:
                callback = self.loss_callbacks.popleft()
            except IndexError:
                return
            try:
                callback()
            except Exception as error:
                log.error("a listener for the loss of lock %s has failed", self.terms.name, cause=error)


class Holder(Requester):
    """Owned by the client's thread."""

    def __init__(self, state: LeaseState, link: Link, renewals: Renewals, display_name: str) -> None:
        super().__init__(link, state.called_at)
        self._state = state
        self._terms = state.terms
        self._renewals = renewals
        self._display_name = display_name
        self._ids: Json = {}
        self._lost_tokens: set[int] = set()
        self._may_hold = False  # Whether the cluster may have a wait or a lease with this ID.
        self._leaves_to_expire = False
        self._ttl = self._terms.ttl
        self._at_least_until, self._at_most_until = -math.inf, math.inf
        self._due_at = self._renew_at = -math.inf

    def release(self) -> None:
        """The caller is done with the wait or the lease."""
        super().stop()

    def stop(self) -> None:
        """Ends a wait. Work may still run under a lease, so that is left to expire."""
        if not self.ending and self._state.token:
            self._leaves_to_expire = True
            self._lose("it was never released, and is left to expire")
        self.release()

    def can_wait_until(self, time: float) -> bool:
        return not self._state.token and not self.ending and time < self.wait_end

    def on_other_cluster(self) -> None:
        """The client has followed another cluster. A wait goes on there."""
        if self._state.token:
            self._lose("the client now uses another cluster")

    async def run(self, tell: Callable[[CarabinerError | None], None], on_loss: Callable[[], None]) -> None:
        try:
            socket = await self._acquire()
        except CarabinerError as error:
            tell(error)
        else:
            self._state.token = self._ids["token"]
            self._at_least_until, self._at_most_until = now() + self._terms.at_least, now() + self._terms.at_most
            self._state.safe_until = min(self._state.safe_until, self._at_most_until)
            tell(None)
            await self._keep(socket)
            if self._state.loss:
                log.warning("lock %s was lost while held: %s", self._terms.name, self._state.loss)
                on_loss()
            await self._await_release()
        del self.link.loss_listeners[self._ids["leaseId"]]
        if self._may_hold and not self._leaves_to_expire:
            await self._release_or_cancel()

    async def _acquire(self) -> Socket:
        """Returns the socket that has brought the grant."""
        self.wait_end = self._state.called_at + self._terms.wait
        until = math.inf
        pauses = backoff()
        self._take_new_id()
        while True:
            socket = await self.connected(min(until, self.acquire_deadline()))
            outcome = await self._request_grant(socket, until)
            if self.stopped:
                raise client_closed()
            if isinstance(outcome, dict):
                return socket
            error = outcome or failure("unavailable", f"{socket.address} has not responded")
            if isinstance(error, HeldError | WaitTimeoutError | LostError):
                self._take_new_id()  # An ID can end before its caller's wait does.
                if now() >= self.wait_end - _STOPPING_TIME and not isinstance(error, LostError):
                    raise error
            elif error.code not in UNKNOWN_OUTCOMES and "retryAfter" not in error.details:
                raise error
            delay = next(pauses) if outcome else 0
            if not self.can_wait_until(now() + delay):
                delay *= URGENT_SHARE
            retry_at = now() + max(error.details.get("retryAfter", 0), delay)
            if outcome and retry_at >= self.wait_end:  # Only an acquire that is left unanswered needs longer.
                until = self.wait_end + RESPONSE_TIMEOUT
            if retry_at >= self.bounded(until):
                raise error
            await self.pause(retry_at)

    def _take_new_id(self) -> None:
        self.link.loss_listeners.pop(self._ids.get("leaseId", ""), None)
        self._ids = {"lock": self._terms.name, "leaseId": new_lease_id()}
        self.link.loss_listeners[self._ids["leaseId"]] = self._on_lost_event
        self._may_hold = False

    async def _request_grant(self, socket: Socket, until: float) -> Outcome | None:
        terms, limits = self._terms, socket.welcome.result()
        _check_time("ttl", terms.ttl, limits["ttl"]["min"], limits["ttl"]["max"])
        _check_time("at_least", terms.at_least, 0, limits["ttl"]["max"])
        sent, longest = now(), limits["wait"]["max"] / 1000
        wait = min(max(self.wait_end - sent, 0.001), longest) if terms.wait else 0
        is_partial = 0 < longest < self.wait_end - sent  # The request is then sent again before its wait ends (L3).
        self._ids.pop("token", None)
        args = self._ids | terms.mode | {"ttl": millis(terms.ttl), "wait": millis(wait), "holder": self._display_name}
        self._may_hold = True
        grant = await self.ask(socket, "lock.acquire", args, sent + 0.8 * longest if is_partial else until)
        if not isinstance(grant, dict):
            return grant
        self._ids["token"] = grant["token"]
        self._count_from(sent + grant["waited"] / 1000 * (1 - _CLOCK_DRIFT), grant)
        if self._state.safe_until - now() < self._ttl / 2:  # H2
            sent = now()
            renewal = await self.ask(socket, "lock.renew", self._ids, sent + CALL_TIMEOUT)
            if not isinstance(renewal, dict):
                return renewal
            self._count_from(sent, renewal)
            if now() >= self._state.safe_until:
                return failure("unavailable", "a renewal takes longer than the ttl")
        return failure("lost", "the grant has ended unused") if grant["token"] in self._lost_tokens else grant

    def _count_from(self, start: float, response: Json) -> None:
        self._ttl = response["ttl"] / 1000
        self._state.safe_until = min(start + self._ttl * (1 - _CLOCK_DRIFT) - _STOPPING_TIME, self._at_most_until)
        self._due_at = self._renew_at = start + self._ttl / 3

    async def _keep(self, last: Socket) -> None:
        while not self.stopped and self._state.held():
            if not self._state.used and self._state.caller_is_gone():
                self.release()
                return
            socket = self.link.socket
            if socket and socket is not last:  # A member reports a loss only on the lease's latest socket (R2).
                last = socket
                spread = len(self.link.loss_listeners) / _EARLY_RENEWALS_PER_SECOND
                self._renew_at = min(self._due_at, now() + chance.uniform(0, spread))
            if socket and now() >= self._renew_at:
                respond = functools.partial(self._on_renewal, now())
                self._renew_at = now() + self._renewals.send(socket, self._ids, self._ttl, respond)
            await self.pause(min(self._renew_at if socket else math.inf, self._state.safe_until))
        if now() >= self._at_most_until:
            self._lose(f"it has reached its maximum hold of {self._terms.at_most:g} s")
        elif now() >= self._state.safe_until:
            self._lose("no renewal was confirmed within its ttl")

    async def _await_release(self) -> None:
        """The caller may never release a lost lease. After one more ttl, it has expired in the cluster too."""
        expired_at = now() + self._ttl
        while not self.stopped and now() < expired_at:
            await self.pause(expired_at)
        self._leaves_to_expire |= not self.stopped

    def _on_renewal(self, sent: float, outcome: Outcome) -> None:
        self.note_response("lock.renew", outcome)
        if isinstance(outcome, LostError):
            self._lose(outcome.message)
        elif isinstance(outcome, CarabinerError):
            self._renew_at = max(self._due_at, now() + min(1, self._ttl / 10))
        elif self._state.held() and sent + self._ttl / 3 > self._due_at:  # Responses come in any order.
            self._count_from(sent, outcome)
        self.wake()

    def _on_lost_event(self, token: int) -> None:
        self._lost_tokens.add(token)  # The event may arrive in one read with its grant.
        if token == self._state.token:
            self._lose("the cluster has ended its lease")

    def _lose(self, reason: str) -> None:
        if not self.ending:
            self._state.loss = self._state.loss or reason
            self._state.over = True
            self.wake()

    async def _release_or_cancel(self) -> None:
        """Releases or cancels, until a member confirms it or it no longer matters (L4, L5)."""
        op = "lock.release" if self._state.used else "lock.cancel"
        outcome = await self.give_back(op, self._args_to_give_back, now() + max(self._ttl, RESPONSE_TIMEOUT))
        if isinstance(outcome, LostError):
            self._state.loss = self._state.loss or outcome.message
        elif self._state.used and not isinstance(outcome, dict):
            log.warning("release of lock %s was not confirmed: its lease is left to expire", self._terms.name)

    def _args_to_give_back(self) -> Json:
        hold = self._at_least_until - now() if self._state.used else 0
        return self._ids | {"after": millis(hold)} if hold > 0 else self._ids


def _check_time(field: str, seconds: float, least_millis: int, most_millis: int) -> None:
    """A member would state its limits in milliseconds, and refuse a minimum hold only at the release."""
    if not least_millis <= millis(seconds) <= most_millis:
        expected = f"{least_millis / 1000:g} to {most_millis / 1000:g} seconds in this cluster"
        raise failure("bad_request", f"{field}: {seconds} (expected: {expected})", {"field": field})
