"""The client's thread in one process, and what happens to it at a fork and at exit."""

from __future__ import annotations

import asyncio
import atexit
import contextlib
import os
import threading
from collections.abc import Callable, Coroutine
from contextvars import Context
from socket import gethostname
from typing import Any

from . import _log as log
from ._cluster import OwnCluster
from ._errors import CarabinerError, Json, Outcome, client_closed, failure
from ._holder import Holder, LeaseState
from ._link import Link
from ._loop import ClientLoop, off_loop
from ._renewals import Renewals
from ._requester import Requester
from ._runtime import Mailbox, now, this_process
from ._self_waits import warn_of_self_waits
from ._settings import Settings
from ._uwsgi import warn_of_unsafe_uwsgi

RELEASE_TIMEOUT = 2
_DRAIN_INTERVAL = 0.5
_CALLBACK_THREAD_LIMIT = 16

# In a child, this also keeps the parent's engines from being finalized.
_running: set[Engine] = set()


class Engine:
    """Any thread may call the public methods. Their callbacks run on the client's thread."""

    def __init__(self, settings: Settings, cluster: OwnCluster) -> None:
        self._process = this_process()
        self._display_name = settings.holder or f"{gethostname()}:{os.getpid()}"
        self._mailbox = Mailbox()
        self._started = threading.Lock()
        self._finished = threading.Event()
        self._closed = False
        self._thread_id: int | None = None
        # Owned by the client's thread.
        self._link = Link(settings, cluster, self._lose_all)
        self._renewals = Renewals()
        self._holders: dict[LeaseState, Holder] = {}
        self._tasks: dict[Requester, asyncio.Task[None]] = {}
        self._callbacks: set[asyncio.Task[None]] = set()
        self._callback_threads = asyncio.Semaphore(_CALLBACK_THREAD_LIMIT)
        self._closing = asyncio.Event()

    @property
    def is_usable(self) -> bool:
        return not self._closed and self._process == this_process()

    @property
    def is_this_thread(self) -> bool:
        return self._thread_id == threading.get_ident()

    def acquire(self, state: LeaseState, tell: Callable[[CarabinerError | None], None]) -> None:
        def begin() -> None:
            holder = self._holders[state] = Holder(state, self._link, self._renewals, self._display_name)
            holder.end_listeners.append(lambda: self._holders.pop(state))
            self._spawn(holder, holder.run(tell, lambda: self._report_loss(state)), tell)

        self._submit(begin)

    def call(self, op: str, args: Json, tell: Callable[[Outcome], None]) -> None:
        called_at = now()

        def begin() -> None:
            requester = Requester(self._link, called_at)
            self._spawn(requester, requester.call_once(op, args, tell), tell)

        self._submit(begin)

    def release(self, state: LeaseState, tell: Callable[[None], None]) -> None:
        """Ends a wait or a lease. May be called again."""

        def end() -> None:
            if holder := self._holders.get(state):
                holder.release()
                holder.end_listeners.append(lambda: tell(None))
            else:
                tell(None)

        if self.is_usable:
            self._mailbox.post(end)

    def begin_to_close(self) -> None:
        if self._process == this_process():
            self._closed = True
            self._mailbox.post(self._closing.set)

    def close(self) -> None:
        self.begin_to_close()
        if self._process == this_process() and self._started.locked():
            self._finished.wait(RELEASE_TIMEOUT + 1)

    def drop_inherited_sockets(self) -> None:
        """A child's copy would keep its parent's waits in their queues after the parent has died."""
        while self._link.open_sockets:
            transport = self._link.open_sockets.pop().transport
            if transport and (socket := transport.get_extra_info("socket")):
                # The number stays in use, because the inherited object still owns it.
                with contextlib.suppress(OSError), open(os.devnull, "rb") as nothing:
                    os.dup2(nothing.fileno(), socket.fileno(), inheritable=False)

    def _submit(self, begin: Callable[[], None]) -> None:
        if not self._started.locked():
            Context().run(self._start)  # The loop and the thread would keep a copy of the caller's context.
        self._mailbox.post(lambda: None if self._closing.is_set() else begin())
        if self._closed:  # Checked second: a close that this misses comes after the post, and so answers it.
            raise client_closed()

    def _start(self) -> None:
        warn_of_unsafe_uwsgi()
        loop = ClientLoop()  # Here, so that the caller learns of a failure.
        loop.event_loop.set_exception_handler(_log_bug)
        try:
            threading.Thread(target=self._run, args=[loop], name="carabiner", daemon=True).start()
        except RuntimeError:
            loop.close()
            raise

    def _run(self, loop: ClientLoop) -> None:
        with contextlib.closing(loop):
            if not self._started.acquire(blocking=False):  # Taken here, where no KeyboardInterrupt can follow it.
                return
            _running.add(self)
            self._mailbox.loop, self._thread_id = loop.event_loop, threading.get_ident()
            loop.run_to_end(self._serve())
            loop.jobs.put(self._finish)  # After the last message, so that `close` and the exit wait for the log.

    def _finish(self) -> None:
        _running.remove(self)
        self._finished.set()

    async def _serve(self) -> None:
        self._drain_regularly()
        linking = asyncio.create_task(self._link.run())
        linking.add_done_callback(self._on_link_ended)
        checking = asyncio.create_task(warn_of_self_waits(self._holders, _states_of_process))
        await self._closing.wait()
        checking.cancel()
        for requester in self._tasks:
            requester.stop()
        deadline = now() + RELEASE_TIMEOUT
        while (busy := [*self._tasks.values(), *self._callbacks]) and now() < deadline:
            await asyncio.wait(busy, timeout=deadline - now())
        while others := asyncio.all_tasks() - {asyncio.current_task()}:
            for task in others:
                task.cancel()
            await asyncio.wait(others, timeout=0.1)
        for socket in self._link.open_sockets:
            socket.close()
        await asyncio.sleep(0)

    def _drain_regularly(self) -> None:
        """A caller may be interrupted between its post and the wake-up."""
        asyncio.get_running_loop().call_later(_DRAIN_INTERVAL, self._drain_regularly)
        self._mailbox.drain()

    def _on_link_ended(self, task: asyncio.Task[None]) -> None:
        if not task.cancelled():
            log.error("A bug in the connection has closed the client", cause=task.exception())
            self.begin_to_close()

    def _spawn(
        self, requester: Requester, work: Coroutine[Any, Any, None], fail: Callable[[CarabinerError], None]
    ) -> None:
        def ended(task: asyncio.Task[None]) -> None:
            del self._tasks[requester]
            self._link.unsubscribe(requester.wake)
            if not task.cancelled() and (bug := task.exception()):
                log.error("A bug in the client", cause=bug)
                fail(failure("internal", repr(bug)))
            for listener in requester.end_listeners:
                listener()

        self._link.subscribe(requester.wake, requester.can_wait_until)
        task = self._tasks[requester] = asyncio.create_task(work)
        task.add_done_callback(ended)

    def _lose_all(self) -> None:
        for holder in self._holders.values():
            holder.on_other_cluster()

    def _report_loss(self, state: LeaseState) -> None:
        async def report() -> None:
            async with self._callback_threads:
                await off_loop(state.run_loss_callbacks)

        if state.loss_callbacks:
            task = asyncio.create_task(report())
            self._callbacks.add(task)
            task.add_done_callback(self._callbacks.remove)


def _states_of_process() -> list[LeaseState]:
    """Other threads own these collections, and so it reads only copies."""
    return [state for engine in _running.copy() if engine.is_usable for state in engine._holders.copy()]


def _log_bug(_: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
    """asyncio's own handler would log on the client's thread, and show the arguments of a callback."""
    log.error("A bug in the client", cause=context.get("exception") or RuntimeError(context["message"]))


@atexit.register
def _close_all() -> None:
    engines = list(_running)
    for engine in engines:
        engine.begin_to_close()
    for engine in engines:
        engine.close()


def _after_fork() -> None:
    for engine in _running:
        engine.drop_inherited_sockets()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_after_fork)
