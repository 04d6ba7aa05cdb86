"""One round of attempts to reach a member, up to its `welcome`."""

import asyncio
import functools
import ssl
from collections.abc import Callable, Coroutine
from socket import SOCK_STREAM, getaddrinfo
from typing import Any, TypeVar

from . import _log as log
from ._cluster import Answer, OwnCluster
from ._errors import AccessError, CarabinerError, Json, failure
from ._loop import off_loop
from ._runtime import chance, now
from ._settings import Address
from ._socket import Socket, connection_failure

T = TypeVar("T")
Attempt = Callable[[], Coroutine[Any, Any, Socket | None]]

_DIAL_TIMEOUT = 3  # A round with a silent address ends before a call without a wait gives up.
_LOOKUP_TIMEOUT = 6  # A resolver tries its second server after 5 s.
_OVERLAP_DELAY = 0.25  # How long a dial runs alone, as in Happy Eyeballs (RFC 8305).
_RETURN_DELAY = 1.0  # The same before the member that the client has just left, which should not win a race.


class Round:
    """Owned by the client's thread."""

    def __init__(
        self,
        given: list[Address],
        cluster: OwnCluster,
        open_sockets: set[Socket],
        token: str | None,
        tls: ssl.SSLContext | None,
    ) -> None:
        self._given = given
        self._cluster = cluster
        self._open_sockets = open_sockets
        self._token = token
        self._tls = tls
        self._failures: list[CarabinerError] = []
        self._accepted = False  # Whether a member has taken the credential, even if it is still joining.
        self._others: dict[Answer, Socket] = {}  # Members of other clusters. They wait for the end of the round.
        self._ips: dict[Address, list[str]] = {}
        self._has_silent = False
        self._is_over = False

    async def run(self, addresses: list[Address], left: Address | None) -> Socket:
        """Returns a socket to the own cluster, or else to one that the client is to follow.

        Raises an `AccessError` if every member that it has reached has refused the client.
        """
        attempts: list[tuple[float, Attempt]] = [
            (_RETURN_DELAY if address == left else _OVERLAP_DELAY, functools.partial(self._dial_host, address))
            for address in sorted(addresses, key=lambda address: address == left)
        ]
        try:
            if socket := await _first_of(attempts):
                return socket
            others = [answer for answer, other in self._others.items() if not other.closed.done()]
            if chosen := self._cluster.choose(others, now(), ips=self._ips, has_silent=self._has_silent):
                return self._others.pop(chosen)
        finally:
            self._is_over = True
            for other in self._others.values():
                other.close()
        refusal = next((error for error in self._failures if isinstance(error, AccessError)), None)
        if refusal and not self._accepted:
            raise refusal
        raise failure("unavailable", "; ".join(error.message for error in self._failures))

    async def _dial_host(self, address: Address) -> Socket | None:
        try:
            lookup = off_loop(lambda: getaddrinfo(address.host, address.port, type=SOCK_STREAM))
            found = await asyncio.wait_for(lookup, _LOOKUP_TIMEOUT)
        except (OSError, asyncio.TimeoutError) as error:
            self._has_silent |= isinstance(error, asyncio.TimeoutError)
            self._failures.append(failure("unavailable", f"{address}: cannot resolve its name: {error!r}"))
            return None
        ips = self._ips[address] = list({str(entry[4][0]) for entry in found})
        chance.shuffle(ips)
        dial = functools.partial(self._dial, address, has_siblings=len(ips) > 1)
        return await _first_of([(_OVERLAP_DELAY, functools.partial(dial, ip)) for ip in ips])

    async def _dial(self, address: Address, ip: str, *, has_siblings: bool) -> Socket | None:
        socket = Socket(address, ip)
        socket.has_siblings = has_siblings
        self._open_sockets.add(socket)
        socket.closed.add_done_callback(lambda _: self._open_sockets.discard(socket))
        try:
            await asyncio.wait_for(self._open(socket), _DIAL_TIMEOUT)
            if self._is_over or self._cluster.matches(socket.answer.cluster):
                return socket  # `_first_of` closes one that comes too late.
            self._keep_waiting(socket)
            return None
        except asyncio.CancelledError:
            socket.close()
            raise
        except asyncio.TimeoutError:
            self._has_silent = True
            error = failure("unavailable", f"{address}: no welcome within {_DIAL_TIMEOUT} s")
        except CarabinerError as refused:
            error = refused
        except Exception as cause:  # Whatever listens there, the next address must get its turn.
            error = connection_failure(address, cause)
        socket.close()
        # A discovered address that refuses the handshake may belong to anyone, or reject the name.
        counts = address in self._given or socket.hello.done()
        self._failures.append(error if counts else failure("unavailable", error.message))
        return None

    def _keep_waiting(self, other: Socket) -> None:
        def on_event(name: str, data: Json) -> None:
            if name == "members":  # After a restart, members join while the round goes on.
                other.welcome.result().update(data)

        warning = self._cluster.warning(other.answer)
        if self._cluster.found_other(other.answer, now()):
            log.warning("%s", warning)
        self._failures.append(failure("unavailable", warning))
        self._others[other.answer] = other
        other.on_event = on_event

    async def _open(self, socket: Socket) -> None:
        address = socket.address
        tls, name = (self._tls, address.host.rstrip(".")) if address.secure else (None, None)
        loop = asyncio.get_running_loop()
        await loop.create_connection(lambda: socket, socket.ip, address.port, ssl=tls, server_hostname=name)
        if not (await _unless_closed(socket, socket.hello))["authenticated"]:
            if self._token is None:
                raise failure("unauthenticated", f"{address} requires a credential")
            identity = await _unless_closed(socket, socket.call("auth", {"token": self._token}))
            if isinstance(identity, CarabinerError):
                raise failure(identity.code, f"{address}: {identity.message}")
            socket.identity = identity
        self._accepted = True
        await _unless_closed(socket, socket.welcome)


async def _unless_closed(socket: Socket, future: asyncio.Future[T]) -> T:
    either: list[asyncio.Future[Any]] = [future, socket.closed]
    await asyncio.wait(either, return_when=asyncio.FIRST_COMPLETED)
    if not future.done():
        raise socket.closed.result()
    return future.result()


async def _first_of(attempts: list[tuple[float, Attempt]]) -> Socket | None:
    """Starts each attempt after its delay, or when an earlier one has failed. Keeps only the first socket."""
    running: set[asyncio.Task[Socket | None]] = set()
    try:
        while attempts or running:
            if attempts:
                _, attempt = attempts.pop(0)
                running.add(asyncio.create_task(attempt()))
            delay = attempts[0][0] if attempts else None
            done, _ = await asyncio.wait(running, timeout=delay, return_when=asyncio.FIRST_COMPLETED)
            for task in done:
                running.remove(task)
                if socket := task.result():
                    return socket
        return None
    finally:
        for task in running:
            task.cancel()
            task.add_done_callback(_close_loser)


def _close_loser(task: asyncio.Task[Socket | None]) -> None:
    if not task.cancelled() and (socket := task.result()):
        socket.close()
