"""The current credential and certificates."""

import asyncio
import math
import ssl

from . import _log as log
from ._errors import failure
from ._loop import off_loop
from ._runtime import now
from ._settings import Settings

_REREAD_TIMEOUT = 1


class Secrets:
    """A source that fails or hangs must cost no lease while its last values work. Owned by the client's thread."""

    def __init__(self, settings: Settings) -> None:
        self.read_at = -math.inf  # When the last read that has ended began.
        self._settings = settings
        self._values: tuple[str | None, ssl.SSLContext | None] | None = None
        self._trouble = ""
        self._reading: asyncio.Task[None] | None = None

    async def current(self) -> tuple[str | None, ssl.SSLContext | None]:
        if self._reading is None or self._reading.done():
            self._reading = asyncio.create_task(self._read())
        await asyncio.wait([self._reading], timeout=_REREAD_TIMEOUT if self._values else None)
        if self._values is None:
            raise failure("unauthenticated", f"cannot read the credential or certificates: {self._trouble}")
        return self._values

    async def _read(self) -> None:
        began = now()
        try:
            self._values = await off_loop(lambda: (self._settings.read_token(), self._settings.read_tls()))
            self._trouble = ""
        except Exception as error:
            trouble = f"{type(error).__name__}: {error}"  # Not its repr, which for a decoding error has all input.
            if self._values and not self._trouble:
                log.warning("the client keeps its earlier credential and certificates: %s", trouble)
            self._trouble = trouble
        self.read_at = began
