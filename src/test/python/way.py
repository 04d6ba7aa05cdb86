"""The Python client as a way in. `ScriptDriver` describes the lines that it reads and writes."""

import asyncio
import gc
import sys

from carabiner_client import AccessError, CarabinerError, Client

client = Client()


def say(lock: str, text: str) -> None:
    sys.stdout.write(f"{lock} {text}\n")  # In one write, because a loss comes on another thread.


async def acquire(lock: str, wait: float, release: asyncio.Event) -> None:
    try:
        async with client.alock(lock, wait=wait) as lease:
            say(lock, "granted")
            lease.on_lost(lambda: say(lock, "lost"))
            await release.wait()
        say(lock, "released")
    except asyncio.CancelledError:
        say(lock, "cancelled")
    except CarabinerError as error:
        say(lock, f"failed {'denied' if isinstance(error, AccessError) else error.code} {error.message}")


async def main() -> None:
    calls: dict[str, tuple[asyncio.Task[None], asyncio.Event]] = {}
    while line := await asyncio.to_thread(sys.stdin.readline):
        match line.split():
            case ["acquire", millis, lock]:
                release = asyncio.Event()
                calls[lock] = asyncio.create_task(acquire(lock, int(millis) / 1000, release)), release
            case ["drop", millis, lock]:
                client.acquire(lock, ttl=int(millis) / 1000)
                gc.collect()
                say(lock, "dropped")
            case ["cancel", lock]:
                calls[lock][0].cancel()
            case ["release", lock]:
                calls[lock][1].set()


asyncio.run(main())
