"""The package's log. The client's thread leaves its messages to the worker, so that a slow handler costs no lease."""

import functools
import logging
from typing import Any

from ._loop import ClientLoop

_BACKLOG_LIMIT = 20_000

_logger = logging.getLogger("carabiner_client")


def _log(level: int, message: str, *args: object, **options: Any) -> None:
    """Even the check of the level waits for the worker, because it can need the lock of the module `logging`."""
    loop = ClientLoop.of_this_thread()
    if loop is None:
        _logger.log(level, message, *args, **options)
    elif loop.jobs.qsize() < _BACKLOG_LIMIT:
        loop.jobs.put(functools.partial(_logger.log, level, message, *args, **options))
        loop.drops_messages = False
    elif not loop.drops_messages:
        loop.jobs.put(functools.partial(_logger.warning, "a log handler is too slow, so messages are missing here"))
        loop.drops_messages = True


debug = functools.partial(_log, logging.DEBUG)
info = functools.partial(_log, logging.INFO)
warning = functools.partial(_log, logging.WARNING)
error = functools.partial(_log, logging.ERROR)
