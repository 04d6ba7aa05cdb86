"""Lets a task sleep until a time, or until it is woken."""

import asyncio
import math

from ._runtime import now, settle

_FIRST_DELAY = 1


class Alarm:
    """For one task. Owned by the client's thread.

    asyncio's timers are costly, and a lease sleeps three times. Many end within `_FIRST_DELAY`, so this starts one
    timer for that long, and only then looks at the time that is due.
    """

    def __init__(self) -> None:
        self._loop = asyncio.get_running_loop()
        self._woken: asyncio.Future[None] | None = None
        self._due_at = self._timer_ends_at = math.inf
        self._timer: asyncio.TimerHandle | None = None

    def sleep_until(self, due_at: float) -> asyncio.Future[None]:
        self._due_at, self._woken = due_at, self._loop.create_future()
        if due_at < self._timer_ends_at:
            self._start_timer(min(due_at, now() + _FIRST_DELAY))
        return self._woken

    def wake(self) -> None:
        if self._woken:
            settle(self._woken, None)

    def cancel(self) -> None:
        if self._timer:
            self._timer.cancel()
        self._timer, self._timer_ends_at = None, math.inf

    def _start_timer(self, ends_at: float) -> None:
        self.cancel()
        self._timer, self._timer_ends_at = self._loop.call_later(ends_at - now(), self._on_timer), ends_at

    def _on_timer(self) -> None:
        self._timer, self._timer_ends_at = None, math.inf
        if now() >= self._due_at:
            self.wake()
        elif self._due_at < math.inf:
            self._start_timer(self._due_at)
