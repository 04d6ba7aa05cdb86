"""The caller's side of a lease, and the blocks that `lock` and `alock` return.

An interrupt or a cancellation can come between any two steps. So a lease exists before it is requested, and its end
is posted before any wait. There is no finalizer, because work may go on under a lease that its caller has dropped.
"""

from __future__ import annotations

import asyncio
import contextlib
import inspect
import queue
from collections.abc import Callable
from typing import TypeVar

from ._engine import RELEASE_TIMEOUT, Engine
from ._errors import CarabinerError, failure, invalid
from ._holder import LeaseState
from ._runtime import Mailbox, receive, settle, this_process
from ._self_waits import task_and_ancestors
from ._terms import Terms

T = TypeVar("T")

_last_mailbox = Mailbox()


class Lease:
    """The right to a lock, which the client renews until its release. Any thread may use it.

    As a context manager, it releases at the end of the block.
    """

    def __init__(self, find_engine: Callable[[], Engine], terms: Terms) -> None:
        self._engine = find_engine()
        self._state = LeaseState(terms, client=find_engine)
        self._finished = False

    @property
    def name(self) -> str:
        """The name of the lock."""
        return self._state.terms.name

    @property
    def token(self) -> int:
        """The fencing token: higher than that of every earlier grant of this lock."""
        return self._state.token

    def held(self) -> bool:
        """Whether this process may still rely on the lease. Sends no request, and never turns true again."""
        return self._state.held()

    def check(self) -> None:
        """Raises `LostError` unless the lease is held."""
        if not self.held():
            raise self._lost()

    def on_lost(self, callback: Callable[[], object]) -> None:
        """Calls `callback` once if the lease is lost: on another thread, or here if it is lost already."""
        if not callable(callback) or inspect.iscoroutinefunction(callback):
            raise invalid("callback", callback, "a function without arguments that is not async")
        self._state.loss_callbacks.append(callback)
        if self._state.loss:
            self._state.run_loss_callbacks()

    def release(self) -> None:
        """Releases the lock, and waits up to 2 s for the confirmation. Raises `LostError` if the lease was lost.

        A further call does nothing, and neither does one in a forked child.
        """
        self.__exit__(None)

    def __enter__(self) -> Lease:
        self.check()
        return self

    def __exit__(self, raised: type[BaseException] | None, *_: object) -> None:
        if self._is_ours():
            confirmed: queue.SimpleQueue[None] = queue.SimpleQueue()
            lasted = self.held()
            self._finish(confirmed.put)
            if self._may_wait(raised):  # A child of multiprocessing exits without atexit, and would keep the lock.
                with contextlib.suppress(queue.Empty):
                    confirmed.get(timeout=RELEASE_TIMEOUT)
            self._raise_if_lost(lasted, raised)

    def __reduce__(self) -> str:
        raise TypeError("a lease cannot be copied or pickled; pass its token")

    def __repr__(self) -> str:
        return f"<Lease {self.name!r} token={self.token}>"

    def _acquire(self) -> Lease:
        outcome: queue.SimpleQueue[CarabinerError | None] = queue.SimpleQueue()
        try:
            self._engine.acquire(self._state, outcome.put)
            return self._begin_to_use(receive(outcome))
        except BaseException:
            self._finish()
            raise

    async def _acquire_async(self) -> Lease:
        outcome: asyncio.Future[CarabinerError | None] = asyncio.Future()
        self._state.tasks = task_and_ancestors()
        self._state.caller_is_gone = outcome.get_loop().is_closed
        try:
            self._engine.acquire(self._state, _settler(outcome))
            return self._begin_to_use(await outcome)
        except BaseException:
            self._finish()
            raise

    async def _exit_async(self, raised: type[BaseException] | None) -> None:
        """The caller must call `_finish` afterward."""
        if self._is_ours():
            lasted = self.held()
            if self._may_wait(raised):
                confirmed: asyncio.Future[None] = asyncio.Future()
                self._finish(_settler(confirmed))
                timer = confirmed.get_loop().call_later(RELEASE_TIMEOUT, settle, confirmed, None)
                await confirmed
                timer.cancel()
            self._raise_if_lost(lasted, raised)

    def _begin_to_use(self, error: CarabinerError | None) -> Lease:
        if error:
            raise error
        self.check()  # The caller may have been blocked since the grant.
        self._state.used = True
        return self

    def _is_ours(self) -> bool:
        return not self._finished and self._state.process == this_process()

    def _may_wait(self, raised: type[BaseException] | None) -> bool:
        """The garbage collector closes generators, and runs the caller's finalizers, on any thread: even on ours."""
        return raised is not GeneratorExit and self._engine.is_usable and not self._engine.is_this_thread

    def _finish(self, tell: Callable[[None], None] = lambda _: None) -> None:
        if not self._finished:
            self._state.over = True
            self._engine.release(self._state, tell)
            self._finished = True

    def _raise_if_lost(self, lasted: bool, raised: type[BaseException] | None) -> None:
        if raised is None and (self._state.loss or not lasted):
            raise self._lost()

    def _lost(self) -> CarabinerError:
        reason = self._state.loss or "it has expired, was released, or belongs to a parent process"
        return failure("lost", f"the lease of {self.name} is not held any more: {reason}")


class _Block:
    _lease: Lease  # Once the block is entered.

    def __init__(self, find_engine: Callable[[], Engine], terms: Terms) -> None:
        self._find_engine = find_engine
        self._unused = [terms]  # Of two threads, only one can pop this.

    def __bool__(self) -> bool:
        raise TypeError("a block takes no lock until it is entered (expected: a with statement, or try_lock)")

    def _new_lease(self) -> Lease:
        try:
            terms = self._unused.pop()
        except IndexError:
            raise RuntimeError("this block was entered before (expected: a call of lock or alock for each)") from None
        self._lease = Lease(self._find_engine, terms)
        return self._lease


class LockBlock(_Block):
    def __enter__(self) -> Lease:
        return self._new_lease()._acquire()

    def __exit__(self, raised: type[BaseException] | None, *_: object) -> None:
        try:
            self._lease.__exit__(raised)
        finally:
            self._lease._finish()  # An interrupt may have come before the release.


class AsyncLockBlock(_Block):
    async def __aenter__(self) -> Lease:
        return await self._new_lease()._acquire_async()

    async def __aexit__(self, raised: type[BaseException] | None, *_: object) -> None:
        try:
            await self._lease._exit_async(raised)
        finally:
            self._lease._finish()


def _settler(future: asyncio.Future[T]) -> Callable[[T], None]:
    """Returns a function with which the client's thread completes a future of the application's loop."""
    global _last_mailbox
    mailbox = _last_mailbox
    if mailbox.loop is not future.get_loop():
        mailbox = _last_mailbox = Mailbox(future.get_loop())
    return lambda value: mailbox.post(lambda: settle(future, value))
