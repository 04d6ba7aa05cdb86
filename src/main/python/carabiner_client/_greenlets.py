"""What the client needs under gevent and eventlet, which turn its threads into greenlets of the main thread."""

import asyncio
import contextlib
import selectors
import sys
import threading
from collections.abc import Iterator

from ._runtime import this_process


class RunningLoop:
    """asyncio knows one running loop for each real thread, so greenlets must take turns.

    Otherwise no second loop could start, and Django would refuse its database to the application.
    """

    def __init__(self) -> None:
        self._other: asyncio.AbstractEventLoop | None = None

    @contextlib.contextmanager
    def swapped(self) -> Iterator[None]:
        """Surrounds the run of the client's loop, and within that each wait in which the application runs."""
        self._swap()
        try:
            yield
        finally:
            self._swap()

    def _swap(self) -> None:
        running = asyncio._get_running_loop()
        asyncio._set_running_loop(self._other)
        self._other = running


def new_selector(running_loop: RunningLoop) -> selectors.BaseSelector:
    """Chosen late, because the application may patch `selectors` after our import."""
    if not _uses_gevent() and not _uses_eventlet():
        # A child shares its parent's epoll, and would remove the parent's sockets from it at its own exit.
        return selectors.PollSelector() if hasattr(selectors, "PollSelector") else selectors.SelectSelector()
    process = this_process()

    class GreenletSelector(selectors.DefaultSelector):
        """The application runs while this selects."""

        def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
            with running_loop.swapped():
                try:
                    return super().select(timeout)
                finally:
                    if process != this_process():  # Unlike a thread, a greenlet survives a fork.
                        threading.Event().wait()

    return GreenletSelector()


def pass_to_main(signalled: BaseException) -> None:
    """A signal handler can run in any greenlet. Its exception is meant for the main one."""
    if _uses_gevent():
        sys.modules["gevent"].get_hub().handle_system_error(type(signalled), signalled)
    elif _uses_eventlet():
        eventlet = sys.modules["eventlet"]
        eventlet.kill(eventlet.hubs.get_hub().greenlet.parent, signalled)


def _uses_gevent() -> bool:
    return selectors.DefaultSelector.__module__.startswith("gevent")


def _uses_eventlet() -> bool:
    patcher = sys.modules.get("eventlet.patcher")
    return patcher is not None and patcher.is_monkey_patched("thread")
