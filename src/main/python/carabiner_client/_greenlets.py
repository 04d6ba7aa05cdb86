"""What the client's threads need under gevent, which makes them greenlets of one thread."""

import asyncio
import selectors
import sys
import threading

from ._runtime import this_process


def new_selector() -> selectors.BaseSelector:
    """Chosen late, because gevent may patch `selectors` after our import."""
    if not selectors.DefaultSelector.__module__.startswith("gevent"):
        # A child shares its parent's epoll, and would remove the parent's sockets from it at its own exit.
        return selectors.PollSelector() if hasattr(selectors, "PollSelector") else selectors.SelectSelector()
    process = this_process()

    class GreenletSelector(selectors.DefaultSelector):
        """Our thread is a greenlet, and the application runs while it selects."""

        def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
            loop = asyncio.get_running_loop()
            asyncio._set_running_loop(None)  # Django refuses its database where it finds a running loop.
            ready = super().select(timeout)
            if process != this_process():  # Unlike a thread, a greenlet survives a fork.
                threading.Event().wait()
            asyncio._set_running_loop(loop)
            return ready

    return GreenletSelector()


def pass_to_main(signalled: BaseException) -> None:
    """A signal handler can run in any greenlet. Its exception is meant for the main one."""
    if gevent := sys.modules.get("gevent"):
        gevent.get_hub().handle_system_error(type(signalled), signalled)
