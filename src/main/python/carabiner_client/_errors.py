"""The failures of operations."""

from typing import Any

Json = dict[str, Any]


class CarabinerError(Exception):
    """A failed operation. `code` and `details` are the same as on every gateway."""

    def __init__(self, code: str, message: str, details: Json | None = None) -> None:
        super().__init__(code, message, details)  # Pickle and Celery rebuild an exception from these.
        self.code = code
        self.message = message
        self.details = details or {}

    def __str__(self) -> str:
        return f"{self.code}: {self.message}"


class HeldError(CarabinerError):
    """The lock was not free, and the wait was zero."""


class WaitTimeoutError(CarabinerError):
    """The wait has ended without the lock."""


class LostError(CarabinerError):
    """The lease has ended early, so the work may have overlapped with another holder's."""


class UnavailableError(CarabinerError):
    """The cluster could not respond in time, or the client is closed."""


class AccessError(CarabinerError):
    """A credential or certificate was refused, or the credential lacks a scope."""


Outcome = Json | CarabinerError

_CLASSES = {
    "held": HeldError,
    "timeout": WaitTimeoutError,
    "lost": LostError,
    "unavailable": UnavailableError,
    "unauthenticated": AccessError,
    "forbidden": AccessError,
}


def failure(code: str, message: str, details: Json | None = None) -> CarabinerError:
    return _CLASSES.get(code, CarabinerError)(code, message, details)


def parse_failure(error: Json) -> CarabinerError:
    return failure(error["code"], error.get("message", ""), error.get("details"))


def client_closed() -> CarabinerError:
    return failure("unavailable", "the client is closed")


def invalid(field: str, value: object, expected: str) -> ValueError:
    return ValueError(f"{field}: {value!r:.200} (expected: {expected})")
