"""Locks of a Carabiner cluster, for threads and asyncio. Begin with `Client`.

One thread for each client and process owns the socket and all leases (`_engine`). Callers only post to it,
so a blocked application costs no lease. Other threads run log handlers and callbacks (`_loop`).
Labels such as H1 name the rules of Carabiner's WebSocket protocol.
"""

from ._client import Client
from ._errors import AccessError, CarabinerError, HeldError, LostError, UnavailableError, WaitTimeoutError
from ._lease import Lease
from ._terms import LockOptions

__all__ = [
    "AccessError",
    "CarabinerError",
    "Client",
    "HeldError",
    "Lease",
    "LockOptions",
    "LostError",
    "UnavailableError",
    "WaitTimeoutError",
]
