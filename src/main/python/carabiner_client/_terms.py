"""What a caller asks for, checked before anything is sent."""

import math
import re
from datetime import timedelta
from typing import TypedDict

from ._errors import Json, invalid

Seconds = float | timedelta

_NAME_BYTES_LIMIT = 512
_UNPRINTABLE = re.compile(r"[\x00-\x1f\x7f-\x9f\ud800-\udfff]")
_SURROGATE = re.compile(r"[\ud800-\udfff]")
_TIME_LIMIT = 720 * 3600  # No member can allow a longer time to live.


class LockOptions(TypedDict, total=False):
    """The further keyword arguments of the methods that lock."""

    shared: bool
    """Whether this is a read lock, which other readers may hold too."""
    limit: int
    """Makes the lock a semaphore with this many permits."""
    permits: int
    """How many of those permits to take; by default 1."""
    at_least: Seconds
    """The lock stays taken for this long after its grant, even if it is released earlier."""
    at_most: Seconds | None
    """This long after its grant, the lease is lost and no longer renewed. That bounds a holder that hangs."""


class Terms:
    def __init__(self, name: str, ttl: Seconds, wait: Seconds | None, options: LockOptions) -> None:
        if unknown := options.keys() - LockOptions.__optional_keys__:
            known = ", ".join(sorted(LockOptions.__optional_keys__))
            raise TypeError(f"{min(unknown)}: unknown argument (expected: ttl, wait, {known})")
        self.name = printable("name", name, _NAME_BYTES_LIMIT)
        if name in (".", ".."):
            raise invalid("name", name, "any name but . and ..")
        self.ttl = _seconds("ttl", ttl, 0.01, _TIME_LIMIT)
        self.wait = math.inf if wait is None else _seconds("wait", wait, 0, math.inf)
        self.at_least = _seconds("at_least", options.get("at_least", 0), 0, _TIME_LIMIT)
        at_most = options.get("at_most")
        self.at_most = math.inf if at_most is None else _seconds("at_most", at_most, self.at_least or 0.001, math.inf)
        self.mode = _mode(options)


def printable(field: str, text: object, bytes_limit: int) -> str:
    if not isinstance(text, str) or _UNPRINTABLE.search(text) or not 1 <= len(text.encode()) <= bytes_limit:
        raise invalid(field, text, f"a str of 1 to {bytes_limit} bytes in UTF-8, without control characters")
    return text


def check_json(field: str, value: object) -> None:
    """Refuses what would not arrive as it is. `json` makes a str of each key, and a member makes ? of a surrogate."""
    match value:
        case dict():
            for key, entry in value.items():
                if not isinstance(key, str) or _SURROGATE.search(key):
                    raise invalid(f"a key of {field}", key, "a str without surrogates")
                check_json(f"{field}.{key}", entry)
        case list() | tuple():
            for index, entry in enumerate(value):
                check_json(f"{field}[{index}]", entry)
        case float() if not math.isfinite(value):
            raise invalid(field, value, "a finite number")
        case str() if surrogate := _SURROGATE.search(value):  # The text itself may be a secret.
            raise ValueError(f"{field}: a str with {surrogate[0]!r} (expected: no surrogates, which UTF-8 lacks)")


def millis(seconds: float) -> int:
    return math.ceil(round(seconds * 1000, 3))


def _seconds(field: str, time: object, least: float, most: float) -> float:
    seconds = time.total_seconds() if isinstance(time, timedelta) else time
    if isinstance(seconds, bool) or not isinstance(seconds, int | float) or not least <= seconds <= most:
        raise invalid(field, time, f"{least} to {most} seconds, as a number or a timedelta")
    return seconds


def _mode(options: LockOptions) -> Json:
    shared, limit, permits = options.get("shared", False), options.get("limit"), options.get("permits", 1)
    if not isinstance(shared, bool) or (shared and limit is not None):
        raise invalid("shared", shared, "a bool, and False with a limit")
    if limit is None and "permits" not in options:
        return {"mode": "shared"} if shared else {}
    if type(limit) is not int or limit < 1:
        raise invalid("limit", limit, "the number of all permits, 1 or more")
    if type(permits) is not int or not 1 <= permits <= limit:
        raise invalid("permits", permits, f"1 to the limit, {limit}")
    return {"mode": "permit", "limit": limit, "permits": permits}
