"""A task wakes at the time that it has set last."""

import asyncio
import math

import pytest

from carabiner_client._alarm import Alarm
from carabiner_client._runtime import now
from members import TIMEOUT


@pytest.mark.parametrize("machine_sleeps", [0, 3600])
@pytest.mark.parametrize("earlier", [0.2, 600, math.inf])
def test_earlier_timer_neither_ends_nor_replaces_the_next_sleep(monkeypatch, earlier, machine_sleeps):
    async def main():
        alarm = Alarm()
        alarm.sleep_until(now() + earlier)
        await asyncio.sleep(0.1)
        monkeypatch.setattr("carabiner_client._alarm.now", lambda: now() + machine_sleeps)
        due_at = now() + 0.3
        await asyncio.wait_for(alarm.sleep_until(due_at + machine_sleeps), TIMEOUT)
        return now() - due_at

    monkeypatch.setattr("carabiner_client._alarm._FIRST_DELAY", 0.05)
    assert asyncio.run(main()) >= 0
