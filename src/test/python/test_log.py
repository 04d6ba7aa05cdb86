"""What the log shows, and that it costs no lease."""

import asyncio
import logging
import queue
import threading
import time

import pytest

from carabiner_client import Client, LostError
from members import TIMEOUT, python, run, until
from scripted import TOKEN, working

CONFIGURATIONS = {
    "dictConfig": """config.dictConfig({"version": 1, "loggers": {"carabiner_client": {"level": "DEBUG"}}})""",
    "all loggers": "[logging.getLogger(name).setLevel(1) for name in list(logging.root.manager.loggerDict)]",
}


@pytest.mark.parametrize("configure", CONFIGURATIONS.values(), ids=CONFIGURATIONS)
def test_debug_log_has_no_part_of_the_credential(cluster, configure):
    code = python(f"""
        import logging
        from logging import config
        from carabiner_client import Client
        logging.basicConfig(level="DEBUG")
        {configure}
        Client().call("ping")
        """)

    log = run(code, cluster.variables | {"PYTHONASYNCIODEBUG": "1"}).stderr

    assert "connected to" in log
    assert not [part for start in range(len(cluster.token) - 7) if (part := cluster.token[start : start + 8]) in log]


class StuckHandler(logging.Handler):
    def __init__(self):
        super().__init__()
        self.messages, self.freed = [], threading.Event()

    def emit(self, record):
        self.messages.append(record.getMessage())
        self.freed.wait(2 * TIMEOUT)


@pytest.fixture
def stuck_handler():
    handler = StuckHandler()
    logging.getLogger("carabiner_client").addHandler(handler)
    yield handler
    handler.freed.set()
    logging.getLogger("carabiner_client").removeHandler(handler)


def test_stuck_handler_delays_no_callback_and_costs_no_lease(client, name, state, stuck_handler):
    with client.lock(name, ttl=6), pytest.raises(LostError), client.lock(f"{name}/broken") as broken:
        lost = threading.Event()
        broken.on_lost(lost.set)
        client.call("lock.break", lock=broken.name, reason="test")

        assert lost.wait(TIMEOUT)
        until(lambda: stuck_handler.messages)
        until(lambda: state()["holders"][0]["renewals"] > 3)


def lose(member, client, name):
    """Returns once the client has logged the loss of a new lease."""
    lost = threading.Event()
    client.acquire(name).on_lost(lost.set)
    member.send_event("lock.lost", member.received("lock.acquire")[-1] | {"token": TOKEN})
    assert lost.wait(TIMEOUT)


def test_backlog_of_a_stuck_handler_is_bounded(scripted, stuck_handler, monkeypatch):
    monkeypatch.setattr("carabiner_client._log._BACKLOG_LIMIT", 5)
    member = scripted(working)
    with Client(member.url) as client:
        for number in range(20):
            lose(member, client, f"lost/{number}")
        stuck_handler.freed.set()
        until(lambda: any("too slow" in message for message in stuck_handler.messages))

    assert len(stuck_handler.messages) < 15


def test_callback_stays_off_the_renewing_thread_even_if_no_thread_can_start(client, name, state, monkeypatch):
    def refuse(*_):
        raise RuntimeError("can't start new thread")

    told, freed = queue.SimpleQueue(), threading.Event()
    with client.lock(name, ttl=6), pytest.raises(LostError), client.lock(f"{name}/broken") as broken:
        monkeypatch.setattr("_thread.start_new_thread", refuse)
        broken.on_lost(lambda: told.put(threading.current_thread().name) or freed.wait(TIMEOUT))
        client.call("lock.break", lock=broken.name, reason="test")

        assert told.get(timeout=TIMEOUT) != "carabiner"
        until(lambda: state()["holders"][0]["renewals"] > 3)
        freed.set()


def test_late_record_has_the_time_and_place_of_its_cause(scripted, stuck_handler, caplog):
    member = scripted(working)
    with Client(member.url) as client:
        lose(member, client, "first")
        lose(member, client, "second")
        freed_at = time.time()
        stuck_handler.freed.set()

    (record,) = (each for each in caplog.records if "second" in each.message)
    assert record.created < freed_at
    assert record.module == "_holder"


def test_log_goes_on_after_a_filter_has_failed(scripted, caplog, monkeypatch):
    def cancel_the_first(record):
        if "first" in record.getMessage():
            raise asyncio.CancelledError
        return True

    monkeypatch.setattr(logging.getLogger("carabiner_client"), "filters", [cancel_the_first])
    with Client(scripted(working).url) as client:
        client.acquire("first")
        client.acquire("second")

    until(lambda: "lock second was lost" in caplog.text)


def test_exit_waits_for_the_last_messages(cluster, name):
    code = python(f"""
        import logging, time
        from carabiner_client import Client
        logging.getLogger("carabiner_client").addFilter(lambda record: time.sleep(0.2) or True)
        lease = Client().acquire({name!r})
        """)

    assert "never released" in run(code, cluster.variables).stderr
