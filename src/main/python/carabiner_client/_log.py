"""The package's log. The client's thread leaves its messages to the worker, so that a slow handler costs no lease."""

import functools
import logging
import sys
import time

from ._loop import ClientLoop

_BACKLOG_LIMIT = 20_000

_logger = logging.getLogger("carabiner_client")


def _log(level: int, message: str, *args: object, cause: BaseException | None = None) -> None:
    """Even the check of the level waits for the worker, because it can need the lock of the module `logging`."""
    created, code, line = time.time(), sys._getframe(1).f_code, sys._getframe(1).f_lineno
    trace = None if cause is None else (type(cause), cause, cause.__traceback__)

    def write() -> None:
        if _logger.isEnabledFor(level):
            record = _logger.makeRecord(_logger.name, level, code.co_filename, line, message, args, trace, code.co_name)
            record.created, record.msecs = created, int(created % 1 * 1000)
            _logger.handle(record)

    loop = ClientLoop.of_this_thread()
    if loop is None:
        write()
    elif loop.jobs.qsize() < _BACKLOG_LIMIT:
        loop.jobs.put(write)
        loop.drops_messages = False
    elif not loop.drops_messages:
        loop.jobs.put(lambda: _logger.warning("a log handler is too slow, so messages are missing here"))
        loop.drops_messages = True


debug = functools.partial(_log, logging.DEBUG)
info = functools.partial(_log, logging.INFO)
warning = functools.partial(_log, logging.WARNING)
error = functools.partial(_log, logging.ERROR)
