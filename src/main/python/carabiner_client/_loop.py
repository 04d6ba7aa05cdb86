"""The client's private event loop, and the threads that run whatever may block it."""

from __future__ import annotations

import _thread
import asyncio
import contextlib
import queue
import threading
import traceback
from collections.abc import Callable, Coroutine
from typing import Any, TypeVar

from ._greenlets import RunningLoop, new_selector, pass_to_main
from ._runtime import settle

T = TypeVar("T")

Job = Callable[[], object] | None

_running: dict[asyncio.AbstractEventLoop | None, ClientLoop] = {}


class ClientLoop:
    """An event loop with a worker thread, which runs `jobs` in order.

    It is no subclass, because asyncio's code is slower for loops of two classes, also for the application's.
    """

    def __init__(self) -> None:
        self.jobs: queue.SimpleQueue[Job] = queue.SimpleQueue()
        self.drops_messages = False  # Whether the log has reached its limit of jobs.
        self._running_loop = RunningLoop()
        self.event_loop = asyncio.SelectorEventLoop(new_selector(self._running_loop))
        self.event_loop.set_debug(False)  # In debug mode, asyncio would log here, and show the arguments of callbacks.
        threading.Thread(target=_work, args=[self.jobs], name="carabiner-worker", daemon=True).start()

    @staticmethod
    def of_this_thread() -> ClientLoop | None:
        return _running.get(asyncio._get_running_loop())

    def run_to_end(self, work: Coroutine[Any, Any, None]) -> None:
        _running[self.event_loop] = self
        task = self.event_loop.create_task(work)
        while not task.done():
            try:
                with self._running_loop.swapped():
                    self.event_loop.run_until_complete(task)
            except (KeyboardInterrupt, SystemExit) as signalled:
                pass_to_main(signalled)
        self.event_loop.close()  # Before the worker's last job lets the program exit.

    def close(self) -> None:
        """The worker ends after the jobs that it has."""
        _running.pop(self.event_loop, None)
        self.event_loop.close()
        self.jobs.put(None)


async def off_loop(function: Callable[[], T]) -> T:
    """Runs a function that may block. Unlike `asyncio.to_thread`, this works after the main thread has ended."""
    loop = asyncio.get_running_loop()
    done: asyncio.Future[T | Exception] = loop.create_future()

    def run() -> None:
        outcome: T | Exception
        try:
            outcome = function()
        except Exception as error:
            outcome = error
        except BaseException as error:  # Such as SystemExit, which would end the loop.
            outcome = RuntimeError(repr(error))
        with contextlib.suppress(RuntimeError):  # The client has closed.
            loop.call_soon_threadsafe(settle, done, outcome)

    try:
        _thread.start_new_thread(run, ())  # Under gevent, Thread.start would let the application run inside our loop.
    except RuntimeError:  # Python is exiting, or the process has reached its limit of threads.
        _running[loop].jobs.put(run)
    outcome = await done
    if isinstance(outcome, Exception):
        raise outcome
    return outcome


def _work(jobs: queue.SimpleQueue[Job]) -> None:
    while True:
        try:
            if (job := jobs.get()) is None:
                return
            _run_job(job)
        except (KeyboardInterrupt, SystemExit) as signalled:
            pass_to_main(signalled)


def _run_job(job: Callable[[], object]) -> None:
    try:
        job()
    except (KeyboardInterrupt, SystemExit):
        raise
    except BaseException:  # A log handler or filter has failed, perhaps by gevent's Timeout. The log must go on.
        with contextlib.suppress(OSError, ValueError):
            traceback.print_exc()
