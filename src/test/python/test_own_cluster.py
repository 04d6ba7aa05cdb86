"""Which cluster a client keeps to, and when it follows another one (R6)."""

import tempfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest

from carabiner_client import Client, UnavailableError
from members import CARABINER, TIMEOUT, free_port, python, run, running, until
from scripted import stuck, working

OWN = {"cluster": "shop", "clusterId": "own"}
NEW = {"cluster": "shop", "clusterId": "new"}


@pytest.fixture
def start(scripted):
    """Starts a member with this welcome, or one that refuses."""

    def start(welcome=None, others=()):
        member = scripted(working, others)
        member.welcome, member.refuses = welcome, welcome is None
        return member

    return start


@pytest.mark.parametrize("name", ["shop", "bank"])
@pytest.mark.parametrize("place", ["given", "discovered"])
def test_other_cluster_gets_no_request(start, caplog, place, name):
    unlisted = start(NEW)
    other = start(None, [unlisted])
    own = start(OWN, [other] if place == "discovered" else [])
    given = [own.url, other.url] if place == "given" else [own.url]
    with ThreadPoolExecutor() as pool, Client(*given) as client, client.acquire("a", ttl=600) as lease:
        other.restart({"cluster": name, "clusterId": "new"})
        own.stop()
        dials = other.connections
        waiting = pool.submit(client.acquire, "b")
        until(lambda: other.connections >= dials + 3 or waiting.done())
        assert not other.received("lock.acquire")
        own.restart(OWN)
        waiting.result(TIMEOUT).release()
        assert lease.held()

    address = f"{other.url.replace('http', 'ws')}/v1/ws"
    warning = f"{address} leads to another cluster, {name} (id new); this client keeps to shop (id own)"
    assert caplog.messages.count(warning) == 1
    assert unlisted.connections == 0
    until(lambda: not other.sockets)


def test_restart_loses_the_leases_before_any_request(start, caplog):
    member, seen = start(OWN), []
    with ThreadPoolExecutor() as pool, Client(member.url, start().url, start().url) as client:
        lease = client.acquire("a", ttl=600)
        member.script = stuck
        waiting, counting = pool.submit(client.acquire, "b"), pool.submit(client.call, "counter.add", counter="c")
        until(lambda: len(member.received("lock.acquire")) == 2 and member.received("counter.add"))
        member.script = lambda op, args: seen.append(lease.held()) or working(op, args)
        member.restart(NEW)
        waiting.result(TIMEOUT).release()

        assert counting.exception(TIMEOUT).code == "internal"
    assert seen[-2:] == [False, False]  # The acquire and its release.
    assert (len(member.received("counter.add")), member.received("lock.renewAll")) == (1, [])
    errors = [record.message for record in caplog.records if record.levelname == "ERROR"]
    assert errors == ["this client now uses the cluster shop (id new) instead of shop (id own); its leases are lost"]


def test_own_cluster_wins_the_round_at_a_discovered_member(start):
    discovered, familiar = start(OWN), start()
    own = start(OWN, [discovered, familiar])
    with Client(own.url, familiar.url) as client, client.acquire("a", ttl=600) as lease:
        familiar.restart(NEW)  # A given address is dialed first.
        own.stop()
        until(lambda: discovered.received("lock.renewAll") or familiar.received("lock.renewAll") or not lease.held())
        assert discovered.received("lock.renewAll")


def test_silent_address_delays_following(start, caplog, monkeypatch):
    monkeypatch.setattr("carabiner_client._cluster._SILENT_ADDRESS_TIMEOUT", 600)
    member, joining = start(OWN), start()
    with Client(member.url, joining.url) as client:
        lease = client.acquire("a", ttl=600)
        joining.restart(None)
        member.restart(NEW)
        until(lambda: "no welcome" in caplog.text or not lease.held())
        assert lease.held()
        monkeypatch.setattr("carabiner_client._cluster._SILENT_ADDRESS_TIMEOUT", 0)
        until(lambda: not lease.held())


def test_forked_child_keeps_to_the_cluster_of_its_parent(start):
    own, other = start(OWN), start()

    def hand_over(op, args):
        other.welcome, other.refuses, own.refuses = NEW, False, True
        return working(op, args)

    own.script = hand_over
    code = f"""
        import os
        from carabiner_client import Client, UnavailableError
        client = Client("{own.url}", "{other.url}")
        client.acquire("a").release()
        if os.fork() == 0:
            try:
                client.try_lock("a")
            except UnavailableError as error:
                print(error)
            os._exit(0)
        os.wait()
    """
    assert "this client keeps to shop (id own)" in run(python(code)).stdout


def test_real_second_cluster_is_avoided_and_a_new_one_at_its_address_is_followed(tmp_path, caplog):
    def node(port):
        """Starts a new cluster, also at the address of an old one."""
        mesh = free_port()
        settings = {"NAME": "twins", "PORT": "0", "MESH_PORT": str(mesh), "JOIN": f"127.0.0.1:{mesh}"}
        variables = {f"CARABINER_CLUSTER_{key}": value for key, value in settings.items()}
        command = [*CARABINER, "node", f"--port={port}", f"--data-dir={tempfile.mkdtemp(dir=tmp_path)}"]
        return stack.enter_context(running(command, variables, cwd=tmp_path))

    own, other = free_port(), free_port()
    urls = [f"http://127.0.0.1:{port}" for port in (own, other)]
    with ExitStack() as stack, ThreadPoolExecutor() as pool, Client(*urls) as client:
        first = node(own)
        lease = client.acquire("a", ttl=600, wait=TIMEOUT)
        waiting = pool.submit(client.acquire, "a")
        node(other)
        with Client(urls[1]) as stranger:
            stranger.acquire("a", wait=TIMEOUT).release()
        first.kill()
        first.wait()
        until(lambda: waiting.done() or "leads to another cluster" in caplog.text)
        assert not waiting.done(), "the other cluster has granted a held lock"
        with pytest.raises(UnavailableError, match=f"{other}/v1/ws leads to another cluster"):
            client.try_lock("a")
        assert lease.held()

        node(own)
        with waiting.result(TIMEOUT) as successor, Client(urls[0]) as witness:
            assert not lease.held()
            assert witness.call("lock.get", lock="a")["holders"][0]["token"] == successor.token
