"""One round of attempts to reach a member, up to its `welcome`."""

import asyncio
import functools
import ssl
from collections.abc import Callable, Coroutine
from socket import SOCK_STREAM, getaddrinfo
from typing import Any, TypeVar

from ._errors import AccessError, CarabinerError, failure
from ._runtime import chance, off_loop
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

    def __init__(self, given: list[Address], cluster: str | None, token: str | None, tls: ssl.SSLContext | None):
        self._given = given
        self._cluster = cluster
        self._token = token
        self._tls = tls
        self._failures: list[CarabinerError] = []
        self._accepted = False  # Whether a member has taken the credential, even if it is still joining.

    async def run(self, addresses: list[Address], left: Address | None) -> Socket:
        """Raises an `AccessError` if every member that it has reached has refused the client."""
        attempts: list[tuple[float, Attempt]] = [
            (_RETURN_DELAY if address == left else _OVERLAP_DELAY, functools.partial(self._dial_host, address))
            for address in sorted(addresses, key=lambda address: address == left)
        ]
        if socket := await _first_of(attempts):
            return socket
        refusal = next((error for error in self._failures if isinstance(error, AccessError)), None)
        if refusal and not self._accepted:
            raise refusal
        raise failure("unavailable", "; ".join(error.message for error in self._failures))

    async def _dial_host(self, address: Address) -> Socket | None:
        try:
            lookup = off_loop(lambda: getaddrinfo(address.host, address.port, type=SOCK_STREAM))
            found = await asyncio.wait_for(lookup, _LOOKUP_TIMEOUT)
        except (OSError, asyncio.TimeoutError) as error:
            self._failures.append(failure("unavailable", f"{address}: cannot resolve its name: {error!r}"))
            return None
        ips = list({str(entry[4][0]) for entry in found})
        chance.shuffle(ips)
        socket = await _first_of([(_OVERLAP_DELAY, functools.partial(self._dial, address, ip)) for ip in ips])
        if socket:
            socket.has_siblings = len(ips) > 1
        return socket

    async def _dial(self, address: Address, ip: str) -> Socket | None:
        socket = Socket(address)
        try:
            await asyncio.wait_for(self._open(socket, ip), _DIAL_TIMEOUT)
            return socket
        except asyncio.CancelledError:
            socket.close()
            raise
        except asyncio.TimeoutError:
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

    async def _open(self, socket: Socket, ip: str) -> None:
        address = socket.address
        tls, name = (self._tls, address.host.rstrip(".")) if address.secure else (None, None)
        loop = asyncio.get_running_loop()
        await loop.create_connection(lambda: socket, ip, address.port, ssl=tls, server_hostname=name)
        if not (await _unless_closed(socket, socket.hello))["authenticated"]:
            if self._token is None:
                raise failure("unauthenticated", f"{address} requires a credential")
            identity = await _unless_closed(socket, socket.call("auth", {"token": self._token}))
            if isinstance(identity, CarabinerError):
                raise failure(identity.code, f"{address}: {identity.message}")
            socket.identity = identity
        self._accepted = True
        welcome = await _unless_closed(socket, socket.welcome)
        if welcome["cluster"] != self._cluster and address not in self._given:
            raise failure("unavailable", f"{address} is now a member of another cluster")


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
