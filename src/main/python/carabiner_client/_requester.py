"""What a task needs to make requests while sockets come and go."""

import asyncio
import copy
import math

from ._errors import CarabinerError, Json, Outcome, client_closed, failure
from ._link import Link
from ._runtime import now, settle
from ._socket import Socket

RESPONSE_TIMEOUT = 4  # How long after its wait a request may stay unanswered (L2).
CALL_TIMEOUT = 10  # Even a busy member responds within this time.


class Requester:
    """Owned by the client's thread. The task's creator subscribes `wake` to the link."""

    def __init__(self, link: Link, called_at: float) -> None:
        self.link = link
        self.stopped = False  # While this is set, all waits end at once.
        self._called_at = called_at
        self._loop = asyncio.get_running_loop()
        self._woken: asyncio.Future[None] | None = None

    def wake(self) -> None:
        if self._woken:
            settle(self._woken, None)

    def stop(self) -> None:
        self.stopped = True
        self.wake()

    async def pause(self, until: float) -> None:
        """Returns at that time, or when anything has changed."""
        if self.stopped:
            return
        self._woken = self._loop.create_future()
        timer = self._loop.call_later(until - now(), self.wake) if until < math.inf else None
        await self._woken
        if timer:
            timer.cancel()

    async def connected(self, until: float) -> Socket:
        while not self.stopped:
            if self.link.socket:
                return self.link.socket
            if self.link.refused_at >= self._called_at or now() >= until:
                raise copy.copy(self.link.failure)  # Each caller adds its own traceback.
            await self.pause(until)
        raise client_closed()

    async def ask(self, socket: Socket, op: str, args: Json, until: float) -> Outcome | None:
        """Sends a request once. Returns None if it gets no response."""
        outcome: Outcome | None = None

        def respond(response: Outcome) -> None:
            nonlocal outcome
            outcome = response
            self.wake()

        request = socket.send(op, args, respond)
        while outcome is None and self.link.socket is socket and now() < until and not self.stopped:
            await self.pause(until)
        socket.forget(request)
        return outcome

    async def call_once(self, op: str, args: Json) -> Outcome:
        try:
            socket = await self.connected(now() + RESPONSE_TIMEOUT)
        except CarabinerError as error:
            return error
        wait = args["wait"] / 1000 if isinstance(args.get("wait"), int) else 0
        outcome = await self.ask(socket, op, args, now() + max(0, wait) + CALL_TIMEOUT)
        return failure("internal", f"{op} may or may not have been executed") if outcome is None else outcome
