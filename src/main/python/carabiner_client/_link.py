"""Keeps one socket open, to one member after another."""

import asyncio
import contextlib
import functools
import math
import time
from collections.abc import Callable
from datetime import datetime

from . import _log as log
from ._cluster import OwnCluster
from ._dial import Round
from ._errors import AccessError, CarabinerError, Json, failure
from ._failover import TICK_INTERVAL
from ._runtime import URGENT_SHARE, backoff, chance, now
from ._secrets import Secrets
from ._settings import Address, Settings
from ._socket import Socket

_CLOSE_DELAY = 1  # An abandoned socket stays open until its waits have reached the next member (R3).
_STABLE_PERIOD = 1
_ROUND_INTERVAL = 2  # A new caller ends a pause only after this time (R1).
_DISCOVERY_LIMIT = 64


class Link:
    """Owned by the client's thread."""

    def __init__(self, settings: Settings, cluster: OwnCluster, on_follow: Callable[[], None]) -> None:
        self.socket: Socket | None = None
        self.open_sockets: set[Socket] = set()
        self.failure = failure("unavailable", f"no response from {', '.join(map(str, settings.addresses))}")
        self.refused_at = -math.inf  # When the client read the secrets that all members have refused.
        self.served_at = -math.inf  # When a lock request was last served, or else the first socket opened.
        self.disconnected_at = -math.inf
        self.loss_listeners: dict[str, Callable[[int], None]] = {}  # By lease ID. They take the token.
        # In order, so that waits keep theirs at a failover.
        self._users: dict[Callable[[], None], Callable[[float], bool]] = {}
        self._needed = asyncio.Event()
        self._has_new_user = asyncio.Event()  # Since the last round began.
        self._settings = settings
        self._discovered: list[Address] = []
        self._cluster = cluster
        self._on_follow = on_follow
        self._secrets = Secrets(settings)
        self._in_outage = False

    def subscribe(self, wake: Callable[[], None], can_wait_until: Callable[[float], bool]) -> None:
        """Calls `wake` after each change of `socket` or `refused_at`."""
        self._users[wake] = can_wait_until
        self._needed.set()
        self._has_new_user.set()

    def unsubscribe(self, wake: Callable[[], None]) -> None:
        del self._users[wake]
        if not self._users:
            self._needed.clear()

    async def run(self) -> None:
        left: Socket | None = None
        pauses, was_brief = backoff(), False
        while True:
            socket = await self._connect(left.address if left else None)
            if left:
                asyncio.get_running_loop().call_later(_CLOSE_DELAY, left.drain_and_close)
            opened = now()
            if socket:
                await self._use(socket)
            left, is_brief = socket, now() - opened < _STABLE_PERIOD
            if not is_brief:
                pauses = backoff()
            elif was_brief or not socket:  # The end of one socket says nothing about the other members (R1).
                await self._pause(next(pauses))
                await self._needed.wait()
            was_brief = is_brief

    async def _pause(self, seconds: float) -> None:
        ends_at = now() + seconds
        if not all(can_wait_until(ends_at) for can_wait_until in self._users.values()):
            seconds *= URGENT_SHARE
        await asyncio.sleep(min(seconds, _ROUND_INTERVAL))
        if seconds > _ROUND_INTERVAL:
            with contextlib.suppress(asyncio.TimeoutError):
                await asyncio.wait_for(self._has_new_user.wait(), seconds - _ROUND_INTERVAL)

    async def _connect(self, left: Address | None) -> Socket | None:
        self._has_new_user.clear()
        given, read_at = self._settings.addresses, now()
        try:
            attempts = Round(given, self._cluster, self.open_sockets, *await self._secrets.current())
            read_at = self._secrets.read_at
            socket = await attempts.run(chance.sample(given, len(given)) + self._discovered, left)
        except CarabinerError as error:
            if not self._in_outage:
                log.warning("no connection: %s; the client keeps trying", error.message)
            self.failure, self._in_outage = error, True
            self.refused_at = read_at if isinstance(error, AccessError) else -math.inf
            if isinstance(error, AccessError):
                self._wake_users()
            return None
        self.refused_at, self._in_outage = -math.inf, False
        return socket

    async def _use(self, socket: Socket) -> None:
        log.debug("connected to %s", socket.address)
        cluster = socket.answer.cluster
        if not self._cluster.matches(cluster):
            log.error("%s", self._cluster.follow(cluster))
            self._on_follow()
        self._cluster.found_own(socket.answer)
        self.socket = socket
        if self.served_at == -math.inf:
            self.served_at = now()
        socket.on_event = functools.partial(self._on_event, socket)
        self._discover(socket, socket.welcome.result())
        self._wake_users()
        refreshing = asyncio.create_task(self._refresh_credential(socket))
        self.failure = failure("unavailable", await self._watch(socket))
        refreshing.cancel()
        log.info("%s", self.failure.message)
        self.socket, self.disconnected_at = None, now()
        self._wake_users()

    def _wake_users(self) -> None:
        for wake in self._users:
            wake()

    def _on_event(self, socket: Socket, name: str, data: Json) -> None:
        if name == "lock.lost" and (listener := self.loss_listeners.get(data["leaseId"])):
            listener(data["token"])
        elif name == "members" and socket is self.socket:  # An abandoned one may lead to the former cluster.
            self._discover(socket, data)

    def _discover(self, socket: Socket, data: Json) -> None:
        named = {socket.address}
        for url in data.get("members", [])[:_DISCOVERY_LIMIT]:
            with contextlib.suppress(ValueError):
                named.add(Address.parse(url))
        self._cluster.listed(named)
        named.difference_update(self._settings.addresses)
        self._discovered = [member for member in named if self._settings.may_discover(member, socket.address)]
        chance.shuffle(self._discovered)

    async def _watch(self, socket: Socket) -> str:
        """Returns why to leave this member."""
        policy = socket.failover
        while True:
            await asyncio.wait([socket.closed], timeout=TICK_INTERVAL)
            if socket.closed.done():
                return socket.closed.result().message
            policy.tick(now())
            if reason := policy.reason_to_leave(has_others=self._has_others(socket)):
                return f"{socket.address} {reason}"
            if policy.take_ping():
                socket.call("ping", {})
            if policy.take_probe():
                probe = socket.call("cluster.health", {})
                probe.add_done_callback(lambda done: policy.on_probe_response(done.result()))

    def _has_others(self, socket: Socket) -> bool:
        return socket.has_siblings or len({*self._settings.addresses, *self._discovered}) > 1

    async def _refresh_credential(self, socket: Socket) -> None:
        """Presents a new credential halfway to each expiry (A2). If that fails, the member closes the socket."""
        while callable(self._settings.credential) and (expires := socket.identity.get("expires")):
            left = datetime.fromisoformat(expires[:19] + "+00:00").timestamp() - time.time()
            await asyncio.sleep(max(0.5, left / 2) if left > -5 else 30)  # Long past: the clock here is ahead.
            token, _ = await self._secrets.current()
            if not isinstance(identity := await socket.call("auth", {"token": token}), CarabinerError):
                socket.identity = identity
