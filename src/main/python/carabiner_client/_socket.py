"""One WebSocket to one member, with responses matched to their requests.

It uses the Sans-I/O layer of `websockets`, so that a burst of requests takes one write. That layer also has
no proxies, redirects, pings or compression of its own.
"""

import asyncio
import itertools
import json
import logging
import re
import ssl
from collections.abc import Callable
from typing import cast

from websockets.client import ClientProtocol
from websockets.frames import Frame, Opcode
from websockets.protocol import State
from websockets.typing import Subprotocol
from websockets.uri import parse_uri

from ._cluster import Answer, Identity
from ._errors import CarabinerError, Json, Outcome, failure, parse_failure
from ._failover import AT_MOST_ONCE_OPS, FailoverPolicy
from ._runtime import now, settle
from ._settings import Address

_SUBPROTOCOLS = [Subprotocol("carabiner.v1"), Subprotocol("carabiner.members")]
_RESPONSE_BYTES_LIMIT = 32 << 20
_MOVED = 4000  # The close code with which a member keeps all leases.
_DRAIN_TIMEOUT = 5  # How much longer an abandoned socket stays open for at-most-once requests (R3).
_REFUSAL = re.compile(rb"HTTP/1\.\d (?!101)(\d{3}).*?\r\n\r\n(.{0,300})", re.DOTALL)
_REFUSAL_CODES = {401: "unauthenticated", 403: "forbidden"}
_HANDSHAKE_BYTES_LIMIT = 16 << 10
_CONNECTION_OPS = ("auth", "ping", "cluster.health")  # A member answers these even if it serves nothing.

# At the level DEBUG, websockets logs each frame, and so the credential. No configuration reaches this logger, because
# it does not come from `getLogger`.
_frame_log = logging.Logger("frames")
_frame_log.disabled = True

encode = json.JSONEncoder(separators=(",", ":"), allow_nan=False).encode


def connection_failure(address: Address, cause: Exception | None) -> CarabinerError:
    """A failure of TLS counts as a refusal, unless the connection has merely ended."""
    ended = isinstance(cause, ssl.SSLEOFError | ssl.SSLZeroReturnError | ssl.SSLSyscallError)
    code = "unauthenticated" if isinstance(cause, ssl.SSLError) and not ended else "unavailable"
    return failure(code, f"{address}: {str(cause or '') or 'the connection has ended'}")


class Socket(asyncio.Protocol):
    """Owned by the client's thread."""

    def __init__(self, address: Address, ip: str) -> None:
        self._loop = asyncio.get_running_loop()
        self.address = address
        self.ip = ip
        self.transport: asyncio.Transport | None = None
        self.hello: asyncio.Future[Json] = self._loop.create_future()
        self.welcome: asyncio.Future[Json] = self._loop.create_future()
        self.closed: asyncio.Future[CarabinerError] = self._loop.create_future()
        self.on_event: Callable[[str, Json], None] = lambda name, data: None
        self.identity: Json = {}  # The result of `auth`.
        self.has_siblings = False  # Whether its host has further IP addresses.
        self.failover = FailoverPolicy(now())
        self._pending: dict[int, tuple[str, Callable[[Outcome], None]]] = {}
        self._protocol = ClientProtocol(
            parse_uri(str(address)), subprotocols=_SUBPROTOCOLS, max_size=_RESPONSE_BYTES_LIMIT, logger=_frame_log
        )
        self._ids = itertools.count(1)
        self._handshake = b""  # The start of the HTTP response.
        self._fragments = bytearray()
        self._flushing = False

    @property
    def frame_bytes(self) -> int:
        return int(self.hello.result()["frame"])

    @property
    def answer(self) -> Answer:
        welcome = self.welcome.result()
        cluster = Identity(welcome["cluster"], welcome.get("clusterId"))
        return Answer(self.address, self.ip, cluster, welcome.get("formerClusterId"))

    def offers(self, feature: str) -> bool:
        return feature in self.welcome.result().get("features", ())

    def send(self, op: str, args: Json, respond: Callable[[Outcome], None]) -> int:
        """Returns the ID for `forget`. `respond` is never called if the socket ends first."""
        request_id = next(self._ids)
        message = encode({"id": request_id, "op": op, "args": args}).encode()
        if len(message) > self.frame_bytes:
            respond(failure("too_large", f"{op}: {len(message)} bytes (expected: at most {self.frame_bytes})"))
        elif self._protocol.state is State.OPEN:
            self._pending[request_id] = op, respond
            if op not in _CONNECTION_OPS:
                self.failover.on_sent(request_id, op, args, now())
            self._protocol.send_text(message)
            if not self._flushing:
                self._flushing = True
                self._loop.call_soon(self._flush)
        return request_id

    def call(self, op: str, args: Json) -> asyncio.Future[Outcome]:
        response: asyncio.Future[Outcome] = self._loop.create_future()
        self.send(op, args, lambda outcome: settle(response, outcome))
        return response

    def forget(self, request_id: int) -> None:
        self._pending.pop(request_id, None)
        self.failover.forget(request_id)

    def close(self) -> None:
        if self._protocol.state is State.OPEN:
            self._protocol.send_close(_MOVED)
        self._end("the client has closed the socket")

    def drain_and_close(self) -> None:
        """Closes the socket, but later if it owes a response that no other member can give."""
        if any(op in AT_MOST_ONCE_OPS for op, _ in self._pending.values()):
            self._loop.call_later(_DRAIN_TIMEOUT, self.close)
        else:
            self.close()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self.transport = cast(asyncio.Transport, transport)
        self._protocol.send_request(self._protocol.connect())
        self._flush()

    def connection_lost(self, exc: Exception | None) -> None:
        settle(self.closed, self._refusal() or connection_failure(self.address, exc))
        self._abort()  # Otherwise Python 3.10 warns of an unclosed transport.

    def data_received(self, data: bytes) -> None:
        self.failover.on_received(now())
        if self._protocol.state is State.CONNECTING:
            self._handshake = (self._handshake + data)[:_HANDSHAKE_BYTES_LIMIT]
        self._protocol.receive_data(data)
        try:
            for event in self._protocol.events_received():
                if isinstance(event, Frame):
                    self._on_frame(event)
        except (ValueError, LookupError, TypeError, AttributeError) as error:
            self._end(f"an invalid message: {error!r:.200}")
        if cause := self._protocol.handshake_exc or self._protocol.close_rcvd or self._protocol.parser_exc:
            self._end(f"closed: {cause}")
        self._flush()

    def _on_frame(self, frame: Frame) -> None:
        if frame.opcode not in (Opcode.TEXT, Opcode.CONT):
            return
        self._fragments += frame.data
        if frame.fin:
            message = json.loads(self._fragments.decode())
            self._fragments.clear()
            match message.get("event"):
                case None:
                    self._on_response(message)
                case "hello":
                    settle(self.hello, message["data"])
                case "welcome":
                    settle(self.welcome, message["data"])
                case name:
                    self.on_event(name, message.get("data", {}))

    def _on_response(self, message: Json) -> None:
        if message["id"] not in self._pending:
            return
        op, respond = self._pending.pop(message["id"])
        outcome = message["result"] if message["ok"] else parse_failure(message["error"])
        if op not in _CONNECTION_OPS:
            self.failover.forget(message["id"])
            self.failover.on_response(op, outcome)
        respond(outcome)

    def _flush(self) -> None:
        self._flushing = False
        if self.transport and (data := b"".join(self._protocol.data_to_send())):
            self.transport.write(data)

    def _end(self, reason: str) -> None:
        settle(self.closed, self._refusal() or failure("unavailable", f"{self.address}: {reason}"))
        self._flush()
        self._abort()  # A frozen member would never complete an orderly close.

    def _refusal(self) -> CarabinerError | None:
        """Read here, because not each version of websockets takes a response in chunks, or in HTTP/1.0."""
        if not (response := _REFUSAL.match(self._handshake)):
            return None
        status, body = int(response[1]), response[2]
        code = _REFUSAL_CODES.get(status, "unavailable")
        return failure(code, f"{self.address}: handshake refused with {status}: {body!r}")

    def _abort(self) -> None:
        if self.transport:
            self.transport.abort()
            self.transport = None
