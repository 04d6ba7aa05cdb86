"""Bad input fails at once, with its cause."""

import math

import pytest

from carabiner_client import Client
from carabiner_client._settings import Address, Settings
from scripted import working


@pytest.mark.parametrize(
    "address",
    ["", "localhost:8080", "redis://a", "http://", "http://a:0", "http://a:x", "http://u:secret@a", ["http://a"]],
)
def test_bad_address(address):
    with pytest.raises(ValueError, match=r"^address: .*expected") as raised:
        Client(address)
    assert "secret" not in str(raised.value)


@pytest.mark.parametrize(
    ("field", "values"),
    [
        ("name", ["", "..", "a\n", "ä" * 257, "\ud800", b"a", None]),
        ("ttl", [0, -1, math.nan, math.inf, "30", None]),
        ("wait", [-1, math.nan, True]),
        ("at_least", [-1]),
        ("at_most", [0, -1, math.nan, "30", False]),
        ("limit", [0, 1.5]),
    ],
)
def test_bad_terms(field, values):
    for value in values:
        with pytest.raises(ValueError, match=rf"^{field}: .*expected"):
            Client("http://127.0.0.1").lock(**{"name": "a", field: value})


def test_maximum_hold_below_the_minimum_hold():
    with pytest.raises(ValueError, match=r"^at_most: 4 \(expected: 5 to"):
        Client("http://127.0.0.1").lock("a", at_least=5, at_most=4)


@pytest.mark.parametrize(
    ("message", "field"),
    [
        ({"price": math.nan}, r"message\.price"),
        ([0, -math.inf], r"message\[1\]"),
        ({"seats": {1: "a", "1": "b"}}, r"a key of message\.seats"),
        ({None: 1}, "a key of message"),
        ({"text": "caf\udce9"}, r"message\.text"),
    ],
)
def test_value_that_json_would_change(scripted, message, field):
    with Client(scripted(working).url) as client, pytest.raises(ValueError, match=rf"^{field}: .*expected"):
        client.call("entity.request", entity="a", key="b", message=message)


def test_option_of_redis_py():
    with pytest.raises(TypeError, match=r"timeout: unknown argument \(expected: ttl, wait"):
        Client("http://127.0.0.1").lock("a", timeout=5)


@pytest.mark.parametrize("variable", ["CARABINER_URL", "CARABINER_CACERT", "CARABINER_CERT"])
def test_bad_variable(variable, monkeypatch, tmp_path):
    (tmp_path / "empty").touch()
    monkeypatch.setenv(variable, str(tmp_path / "empty"))

    with pytest.raises(ValueError, match=rf"^{variable}: .*expected"):
        Client()


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_variables_and_files_from_windows(cluster, encoding, monkeypatch, tmp_path):
    (tmp_path / "ca").write_text("# Bücher\n" + (cluster.root / "ca.pem").read_text(), encoding, newline="\r\n")
    monkeypatch.setenv("CARABINER_CACERT", f"{tmp_path}/ca\r")
    monkeypatch.setenv("CARABINER_URL", "/, ".join(cluster.urls.values()) + ",\r")
    monkeypatch.setenv("CARABINER_CREDENTIAL", cluster.token + "\r")

    with Client() as client:
        assert client.call("ping", a=1) == {"a": 1}


@pytest.mark.parametrize(
    ("given", "named", "allowed"),
    [
        ("https://a", "https://b", True),
        ("https://a", "http://b", False),
        ("https://a", "https://[::1]", False),
        ("http://127.0.0.1", "http://b", False),
    ],
)
def test_discovery_exposes_no_credential(given, named, allowed):
    settings = Settings((given,), "token", None, None, discover=True)

    assert settings.may_discover(Address.parse(named), Address.parse(given)) == allowed
