"""The failures of operations."""

from typing import Any

Json = dict[str, Any]


class CarabinerError(Exception):
    """A failed operation. `code` and `details` are the same as on every gateway.

    A mock can raise one by its class, or with only a message, as in `HeldError("busy")`. It then has its class's code.
    """

    _default_code = "internal"

    def __init__(self, code: str | None = None, message: str | None = None, details: Json | None = None) -> None:
        if message is None and self.args == (code,):  # Python has put the positional arguments there.
            code, message = None, code
        self.code = self._default_code if code is None else code
        self.message = message or ""
        self.details = details or {}
        super().__init__(self.code, self.message, details)  # Pickle and Celery rebuild an exception from these.

    def __str__(self) -> str:
        return f"{self.code}: {self.message}" if self.message else self.code


class HeldError(CarabinerError):
    """The lock was not free, and the wait was zero."""

    _default_code = "held"


class WaitTimeoutError(CarabinerError):
    """The wait has ended without the lock."""

    _default_code = "timeout"


class LostError(CarabinerError):
    """The lease has ended early, so the work may have overlapped with another holder's."""

    _default_code = "lost"


class UnavailableError(CarabinerError):
    """The cluster could not respond in time, or the client is closed."""

    _default_code = "unavailable"


class AccessError(CarabinerError):
    """A credential or certificate was refused, or the credential lacks a scope."""

    _default_code = "unauthenticated"


Outcome = Json | CarabinerError

_CLASSES = {each._default_code: each for each in CarabinerError.__subclasses__()} | {"forbidden": AccessError}


def failure(code: str, message: str, details: Json | None = None) -> CarabinerError:
    return _CLASSES.get(code, CarabinerError)(code, message, details)


def parse_failure(error: Json) -> CarabinerError:
    return failure(error["code"], error.get("message", ""), error.get("details"))


def client_closed() -> CarabinerError:
    return failure("unavailable", "the client is closed")


def invalid(field: str, value: object, expected: str) -> ValueError:
    return ValueError(f"{field}: {value!r:.200} (expected: {expected})")
