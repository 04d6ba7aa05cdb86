"""Where the members are, and how the client proves who it is."""

from __future__ import annotations

import codecs
import os
import re
import ssl
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import quote, urlsplit

from . import _log as log
from ._errors import invalid
from ._terms import printable

Credential = str | Callable[[], str] | None
Tls = ssl.SSLContext | Callable[[], ssl.SSLContext] | None

_DEFAULT_ADDRESS = "http://127.0.0.1:8080"
_GATEWAY = "/v1/ws"
_HOLDER_BYTES_LIMIT = 256


@dataclass(frozen=True)
class Address:
    host: str
    port: int
    secure: bool
    path: str

    @staticmethod
    def parse(text: str, field: str = "address") -> Address:
        if "@" in text or "?" in text:
            raise ValueError(f"{field}: not shown (expected: a URL without a user or a query; pass credential=)")
        try:
            url = urlsplit(text)
            host, port = (url.hostname or "").encode("idna").decode(), url.port
            if url.scheme not in ("http", "https", "ws", "wss") or not re.fullmatch(r"[\w.:-]+", host) or port == 0:
                raise ValueError(text)
        except ValueError:
            raise invalid(field, text, f"a URL with http, https, ws or wss, such as {_DEFAULT_ADDRESS}") from None
        secure = url.scheme in ("https", "wss")
        prefix = quote(url.path, safe="/%").rstrip("/").removesuffix(_GATEWAY)
        return Address(host, port or (443 if secure else 80), secure, prefix + _GATEWAY)

    @property
    def is_loopback(self) -> bool:
        return re.fullmatch(r"localhost|::1|127(\.\d+){3}", self.host) is not None

    def __str__(self) -> str:
        host = f"[{self.host}]" if ":" in self.host else self.host
        return f"{'wss' if self.secure else 'ws'}://{host}:{self.port}{self.path}"


class Settings:
    _has_token_of_variable = False

    def __init__(
        self, addresses: tuple[str, ...], credential: Credential, tls: Tls, holder: str | None, discover: bool
    ) -> None:
        if addresses:  # The variables may belong to another cluster, whose token these members must not see.
            self.addresses = _parse_all("address", addresses)
        else:
            self.addresses = _addresses_of_variable()
            if credential is None:
                credential = _variable("CREDENTIAL")
                self._has_token_of_variable = credential is not None
            tls = _TlsVariables.find() if tls is None else tls
        if not (tls is None or callable(tls) or isinstance(tls, ssl.SSLContext)):
            raise invalid("tls", tls, "an ssl.SSLContext, or a function that returns one")
        self.credential = credential if credential is None or callable(credential) else _token(credential)
        self.holder = None if holder is None else printable("holder", holder, _HOLDER_BYTES_LIMIT)
        self.discover = discover
        self.uses_tls = any(address.secure for address in self.addresses)
        self._tls = tls
        if tls and not self.uses_tls:
            log.warning("%s: the options for TLS have no effect; use https or wss", self.addresses[0])
        for address in self.addresses:
            if credential and not address.secure and not address.is_loopback:
                log.warning("%s: the credential is sent in clear text; use wss", address)

    def __deepcopy__(self, _: object) -> Settings:
        """Nothing changes them, and an `SSLContext` cannot be copied."""
        return self

    def __getstate__(self) -> dict[str, object]:
        if isinstance(self._tls, ssl.SSLContext):
            raise TypeError("tls: an ssl.SSLContext cannot be pickled (expected: a function that returns one)")
        if self._has_token_of_variable:  # Pickles end up in caches and queues, and the caller never chose this secret.
            return vars(self) | {"credential": _TokenVariable(self.addresses)}
        return vars(self)

    def read_token(self) -> str | None:
        """May block."""
        return _token(self.credential()) if callable(self.credential) else self.credential

    def read_tls(self) -> ssl.SSLContext | None:
        """May block."""
        if self._tls is None:
            return ssl.create_default_context() if self.uses_tls else None
        context = self._tls() if callable(self._tls) else self._tls
        if not isinstance(context, ssl.SSLContext):
            raise invalid("tls", context, "a function that returns an ssl.SSLContext")
        return context

    def may_discover(self, member: Address, named_by: Address) -> bool:
        """Whether an address that a member has named exposes no more than the user's own addresses do."""
        if not self.discover or member.secure != self.uses_tls:
            return False
        if member.is_loopback:
            return named_by.is_loopback  # Otherwise that member means its own host.
        return member.secure or not self.credential or not all(given.is_loopback for given in self.addresses)


@dataclass(frozen=True)
class _TokenVariable:
    """Stands for `CARABINER_CREDENTIAL` in a pickle, and reads it in the process that uses the copy."""

    addresses: list[Address]

    def __call__(self) -> str:
        if not (token := _variable("CREDENTIAL")):
            raise ValueError("CARABINER_CREDENTIAL: not set (expected: a token, because a pickled client has none)")
        if set(self.addresses).isdisjoint(_addresses_of_variable()):  # The token may be that of another cluster.
            raise invalid("CARABINER_URL", _variable("URL"), f"{self.addresses[0]}, as for the pickled client")
        return token


@dataclass(frozen=True)
class _TlsVariables:
    """The files that the variables of the command line name. Each call reads them again."""

    cacert: str | None
    cert: str | None
    key: str | None

    @staticmethod
    def find() -> _TlsVariables | None:
        paths = [path and os.path.abspath(path) for path in map(_variable, ("CACERT", "CERT", "KEY"))]
        if not any(paths):
            return None
        files = _TlsVariables(*paths)
        files()  # Refuses an unusable file now, not at the first lock.
        return files

    def __call__(self) -> ssl.SSLContext:
        try:
            context = ssl.create_default_context(cadata=self.cacert and _read_certificates(self.cacert))
        except (OSError, ValueError) as error:
            raise invalid("CARABINER_CACERT", self.cacert, "a readable PEM file with a certificate") from error
        if self.cert or self.key:
            try:
                context.load_cert_chain(self.cert or "", self.key, password="")  # Without one, OpenSSL would prompt.
            except OSError as error:
                expected = "a readable PEM file with a certificate, and its unencrypted key there or in CARABINER_KEY"
                raise invalid("CARABINER_CERT", self.cert, expected) from error
        return context


def _read_certificates(path: str) -> str:
    data = Path(path).read_bytes()
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):  # As Windows PowerShell saves it.
        data = data.decode("utf-16").encode()
    if b"-----BEGIN " not in data:  # With no text at all, Python would trust the system's CAs.
        raise ValueError("no PEM")
    return data.decode("ascii", errors="ignore")


def _variable(name: str) -> str | None:
    return os.environ.get(f"CARABINER_{name}", "").strip() or None


def _addresses_of_variable() -> list[Address]:
    return _parse_all("CARABINER_URL", (_variable("URL") or _DEFAULT_ADDRESS,))


def _parse_all(field: str, texts: tuple[str, ...]) -> list[Address]:
    for text in texts:
        if not isinstance(text, str):
            raise invalid(field, type(text), "a str for each member; unpack a list with *")
    entries = re.findall(r"[^,\s]+", ",".join(texts)) or [""]
    return list(dict.fromkeys(Address.parse(entry, field) for entry in entries))


def _token(given: object) -> str:
    token = given.strip("\ufeff \t\r\n") if isinstance(given, str) else ""
    if not re.fullmatch(r"[\x21-\x7e]+", token):
        raise ValueError("credential: not shown (expected: a str of visible ASCII characters)")
    return token
