"""Errors that a test makes itself."""

import pickle
from unittest.mock import create_autospec

import pytest

from carabiner_client import (
    AccessError,
    CarabinerError,
    Client,
    HeldError,
    LostError,
    UnavailableError,
    WaitTimeoutError,
)

CODES = {
    CarabinerError: "internal",
    HeldError: "held",
    WaitTimeoutError: "timeout",
    LostError: "lost",
    UnavailableError: "unavailable",
    AccessError: "unauthenticated",
}


@pytest.mark.parametrize(("kind", "code"), CODES.items())
def test_mock_raises_an_error_by_its_class(kind, code):
    client = create_autospec(Client, instance=True)
    client.lock.side_effect = kind

    with pytest.raises(kind, match=f"^{code}$") as raised, client.lock("a"):
        pass
    assert (raised.value.code, raised.value.details) == (code, {})


@pytest.mark.parametrize(
    ("make", "expected"),
    [
        (lambda: WaitTimeoutError("busy"), ("timeout", "busy", {})),
        (lambda: HeldError(message="busy", details={"holders": []}), ("held", "busy", {"holders": []})),
        (lambda: AccessError(code="forbidden"), ("forbidden", "", {})),
        (lambda: CarabinerError("conflict", message="other limit"), ("conflict", "other limit", {})),
        (lambda: CarabinerError("too_many", "later", {"retryAfter": 1}), ("too_many", "later", {"retryAfter": 1})),
    ],
)
def test_arguments_are_optional_and_survive_pickling(make, expected):
    for error in make(), pickle.loads(pickle.dumps(make())):
        assert (error.code, error.message, error.details) == expected
