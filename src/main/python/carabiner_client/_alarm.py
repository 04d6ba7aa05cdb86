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
        self._due_at = math.inf
        self._timer: asyncio.TimerHandle | None = None

    def sleep_until(self, due_at: float) -> asyncio.Future[None]:
        self._due_at, self._woken = due_at, self._loop.create_future()
        # Only delays are comparable, because the loop's clock stands still while the machine sleeps.
        if (delay := due_at - now()) < (self._timer.when() - self._loop.time() if self._timer else math.inf):
            self._start_timer(min(delay, _FIRST_DELAY))
        return self._woken

    def wake(self) -> None:
        if self._woken:
            settle(self._woken, None)

    def cancel(self) -> None:
        if self._timer:
            self._timer.cancel()
            self._timer = None

    def _start_timer(self, delay: float) -> None:
        self.cancel()
        self._timer = self._loop.call_later(delay, self._on_timer)

    def _on_timer(self) -> None:
        self._timer = None
        if now() >= self._due_at:
            self.wake()
        elif self._due_at < math.inf:
            self._start_timer(self._due_at - now())
