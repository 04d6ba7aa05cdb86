"""Finds waits that may be for a lock of their own thread, and would then never end.

The client only warns of them. A thread of a pool can take a lock for one request, and then wait for it for another.
"""

import asyncio
import weakref
from collections.abc import Callable, Collection, Iterable, Iterator
from contextvars import ContextVar

from . import _log as log
from ._holder import LeaseState
from ._runtime import now

_WARNING_DELAY = 5
_CHECK_INTERVAL = 2
_ANCESTOR_LIMIT = 16

_tasks: ContextVar[tuple[object, ...]] = ContextVar("carabiner_client.tasks", default=())


def task_and_ancestors() -> tuple[object, ...]:
    """Returns a key for this task, and then those of the tasks that had used `alock` when they started it."""
    key = weakref.ref(asyncio.current_task() or asyncio.get_running_loop())  # Its children may outlive it.
    if not (tasks := _tasks.get()) or tasks[0] is not key:
        _tasks.set(tasks := (key, *tasks[:_ANCESTOR_LIMIT]))
    return tasks


async def warn_of_self_waits(own: Collection[LeaseState], of_process: Callable[[], Iterable[LeaseState]]) -> None:
    """Looks once at each long wait of one client. The lock may have been taken through any client of the process."""
    checked: set[LeaseState] = set()
    while True:
        await asyncio.sleep(_CHECK_INTERVAL)
        called_before = now() - _WARNING_DELAY
        long_waits = {state for state in own if not state.token and state.called_at <= called_before}
        if new := long_waits - checked:
            for state in new.intersection(_behind_own_thread(of_process())):
                log.warning(
                    "a wait for lock %s may never end, because its own thread holds that lock or waits for it already;"
                    " locks are not re-entrant, and async code needs alock",
                    state.terms.name,
                )
        checked = long_waits


def _behind_own_thread(states: Iterable[LeaseState]) -> Iterator[LeaseState]:
    """Yields each request whose thread holds the same lock, or has an earlier wait for it."""
    earlier: dict[tuple[str, int], set[int | None]] = {}
    for state in sorted((state for state in states if not state.over), key=lambda state: state.called_at):
        tasks = earlier.setdefault((state.terms.name, state.thread), set())
        # Tasks that use `alock` take turns, unless one awaits the other, as `gather` does. None stands for `lock`.
        if tasks and (not state.tasks or not tasks.isdisjoint([None, *map(id, state.tasks)])):
            yield state
        tasks.add(id(state.tasks[0]) if state.tasks else None)
