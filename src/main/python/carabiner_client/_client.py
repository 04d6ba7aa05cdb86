"""The entry point."""

from __future__ import annotations

import json
import queue
from contextlib import AbstractAsyncContextManager, AbstractContextManager
from typing import TYPE_CHECKING, Any

from ._cluster import OwnCluster
from ._engine import Engine
from ._errors import CarabinerError, HeldError, Outcome, client_closed
from ._lease import AsyncLockBlock, Lease, LockBlock
from ._runtime import receive, this_process
from ._settings import Credential, Settings, Tls
from ._socket import encode
from ._terms import LockOptions, Seconds, Terms, check_json

if TYPE_CHECKING:
    from typing_extensions import Unpack


class Client:
    """The locks of one cluster. One client serves all threads and event loops, and also forked children.

    A copy, also one from `pickle`, has the same settings and keeps to the same cluster. It has a connection and leases
    of its own. A pickle contains a `credential` that was passed here, but not the token of the variable.

    It connects at its first use. Without addresses, it reads `CARABINER_URL`, `CARABINER_CREDENTIAL`,
    `CARABINER_CACERT`, `CARABINER_CERT` and `CARABINER_KEY`, as the command line does.

    Args:
        addresses: URLs of members, such as `https://10.0.0.1:8080`.
        credential: An access token or JWT, or a function that returns the current one.
        tls: The `ssl.SSLContext` for `https`, or a function that returns the current one.
        holder: Text that shows people who holds a lock; by default `HOST:PID`.
        discover: Whether to also try the members that a member names.
    """

    def __init__(
        self,
        *addresses: str,
        credential: Credential = None,
        tls: Tls = None,
        holder: str | None = None,
        discover: bool = True,
    ) -> None:
        self._engines: dict[tuple[int, int], Engine] = {}  # By process.
        self._closed = False
        self._settings = Settings(addresses, credential, tls, holder, discover)
        self._cluster = OwnCluster(self._settings.addresses)  # Here, so that a forked child keeps to it too.

    def lock(
        self, name: str, *, ttl: Seconds = 30, wait: Seconds | None = None, **options: Unpack[LockOptions]
    ) -> AbstractContextManager[Lease, None]:
        """Returns a context manager for one `with` block, which runs under the lock. The lock is not re-entrant.

        Args:
            name: The name of the lock.
            ttl: For how many seconds the lock outlasts a dead holder. The lease is renewed until the block ends.
            wait: How many seconds to wait for the lock; by default without end, even through an outage.

        Raises:
            CarabinerError: At the start, if the caller has not got the lock.
            LostError: At the end, if the lease was lost and the block has raised nothing else.
        """
        return LockBlock(self._engine, Terms(name, ttl, wait, options))

    def alock(
        self, name: str, *, ttl: Seconds = 30, wait: Seconds | None = None, **options: Unpack[LockOptions]
    ) -> AbstractAsyncContextManager[Lease, None]:
        """As `lock`, for `async with`. Cancelling the task ends its wait or its lease."""
        return AsyncLockBlock(self._engine, Terms(name, ttl, wait, options))

    def acquire(
        self, name: str, *, ttl: Seconds = 30, wait: Seconds | None = None, **options: Unpack[LockOptions]
    ) -> Lease:
        """As `lock`, without a block. The lease is renewed until you release it, or the client closes."""
        return Lease(self._engine, Terms(name, ttl, wait, options))._acquire()

    def try_lock(self, name: str, *, ttl: Seconds = 30, **options: Unpack[LockOptions]) -> Lease | None:
        """As `acquire`, but returns None if the lock is not free."""
        try:
            return self.acquire(name, ttl=ttl, wait=0, **options)
        except HeldError:
            return None

    def call(self, op: str, /, **args: Any) -> dict[str, Any]:
        """Calls any operation, such as `lock.get`, with the protocol's arguments. Their times are milliseconds.

        The request is never sent twice. If it gets no response, the error's code is `internal`.
        """
        for field, value in args.items():
            check_json(field, value)
        outcomes: queue.SimpleQueue[Outcome] = queue.SimpleQueue()
        self._engine().call(op, json.loads(encode(args)), outcomes.put)  # A copy, and only of what JSON can carry.
        if isinstance(outcome := receive(outcomes), CarabinerError):
            raise outcome
        return outcome

    def close(self) -> None:
        """Ends this process's waits, and gives releases 2 s. Leases in use are lost, and left to expire."""
        self._closed = True
        if engine := self._engines.get(this_process()):
            engine.close()

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def __getstate__(self) -> dict[str, Any]:
        return {**vars(self), "_engines": {}, "_cluster": self._cluster.copy()}

    def __del__(self) -> None:
        """Ends the thread of a client that nobody can use any more. Each wait and lease keeps its client alive."""
        for engine in getattr(self, "_engines", {}).values():  # Absent after a call with a wrong keyword.
            engine.begin_to_close()

    def _engine(self) -> Engine:
        process = this_process()
        engine = self._engines.get(process) or self._engines.setdefault(process, Engine(self._settings, self._cluster))
        if self._closed:
            raise client_closed()
        return engine
