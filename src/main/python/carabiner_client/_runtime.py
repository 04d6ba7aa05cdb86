"""The clock, the identity of the process, and the ways between threads."""

from __future__ import annotations

import asyncio
import functools
import os
import queue
import random
import sys
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator
from contextvars import Context
from typing import TypeVar

T = TypeVar("T")

_INTERRUPT_INTERVAL = 0.2

# What is left of a pause while a lease or the end of a wait is at stake: at most 2 s.
URGENT_SHARE = 0.4

# Not the shared generator, which applications seed to repeat their results.
chance = random.SystemRandom()

# A clock that also runs while the machine sleeps (H5).
now: Callable[[], float]
if sys.platform == "linux":
    now = functools.partial(time.clock_gettime, time.CLOCK_BOOTTIME)
elif sys.platform == "darwin":
    now = functools.partial(time.clock_gettime, time.CLOCK_MONOTONIC)
else:
    now = time.monotonic

_forks = 0


def _count_fork() -> None:
    global _forks
    _forks += 1


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_count_fork)


def this_process() -> tuple[int, int]:
    """A descendant may get the ID of a dead ancestor, and native code may fork without Python's hooks."""
    return os.getpid(), _forks


def backoff() -> Iterator[float]:
    """Yields pauses that double from about 200 ms up to 5 s."""
    longest = 0.2
    while True:
        yield chance.uniform(longest / 2, longest)
        longest = min(2 * longest, 5)


def settle(future: asyncio.Future[T], value: T) -> None:
    if not future.done():
        future.set_result(value)


def receive(outcomes: queue.SimpleQueue[T]) -> T:
    """Waits for the client's thread. Ctrl-C interrupts no wait on Windows, so the main thread makes short ones."""
    timeout = _INTERRUPT_INTERVAL if threading.get_ident() == threading.main_thread().ident else None
    while True:
        try:
            return outcomes.get(timeout=timeout)
        except queue.Empty:
            continue


class Mailbox:
    """Calls into a loop from other threads, with one wake-up for a burst. It takes no lock, so `__del__` may post."""

    def __init__(self, loop: asyncio.AbstractEventLoop | None = None) -> None:
        self.loop = loop
        self._calls: deque[Callable[[], object]] = deque()
        self._woken = False

    def post(self, call: Callable[[], object]) -> None:
        self._calls.append(call)
        if self.loop and not self._woken:
            try:
                self._woken = True
                # By default, asyncio would copy the poster's context variables, and keep their values alive.
                self.loop.call_soon_threadsafe(self.drain, context=Context())
            except RuntimeError:  # The loop has closed.
                self._woken = False
                self._calls.clear()
            except BaseException:  # After an interrupt, the next post must wake the loop.
                self._woken = False
                raise

    def drain(self) -> None:
        self._woken = False
        while self._calls:
            self._calls.popleft()()
