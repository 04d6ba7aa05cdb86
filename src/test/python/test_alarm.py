"""A task wakes at the time that it has set last."""

import asyncio
import math

import pytest

from carabiner_client._alarm import Alarm
from carabiner_client._runtime import now


@pytest.mark.parametrize("earlier", [0.05, 600, math.inf])
@pytest.mark.parametrize("delay", [0.1, 0.4])
def test_earlier_sleep_neither_shortens_nor_prolongs_the_next(monkeypatch, earlier, delay):
    async def main():
        alarm = Alarm()
        first = alarm.sleep_until(now() + earlier)
        alarm.wake()
        await first
        due_at = now() + delay
        await asyncio.wait_for(alarm.sleep_until(due_at), 60)
        return now() - due_at

    monkeypatch.setattr("carabiner_client._alarm._FIRST_DELAY", 0.2)
    assert asyncio.run(main()) >= 0


def test_nearer_time_replaces_a_running_timer(monkeypatch):
    async def main():
        alarm = Alarm()
        alarm.sleep_until(now() + 600)
        done, _ = await asyncio.wait([alarm.sleep_until(now())], timeout=60)
        return done

    monkeypatch.setattr("carabiner_client._alarm._FIRST_DELAY", 600)
    assert asyncio.run(main())
