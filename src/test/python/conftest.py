import uuid
from contextlib import ExitStack, closing

import pytest

from members import TIMEOUT, Cluster
from scripted import ScriptedMember


@pytest.fixture(scope="session")
def cluster(tmp_path_factory):
    with closing(Cluster(tmp_path_factory.mktemp("cluster"))) as cluster:
        cluster.start(*"abc")
        with cluster.client() as client:
            for number in range(200):  # A new shard grants nothing at first.
                client.acquire(f"first/{number}", wait=TIMEOUT).release()
        yield cluster


@pytest.fixture
def client(cluster):
    with cluster.client() as client:
        yield client


@pytest.fixture
def name():
    return f"tests/ä {uuid.uuid4()}"


@pytest.fixture
def state(client, name):
    """Reads the test's lock."""
    return lambda: client.call("lock.get", lock=name)


@pytest.fixture
def scripted():
    """Starts a `ScriptedMember`."""
    with ExitStack() as stack:
        yield lambda *arguments: stack.enter_context(closing(ScriptedMember(*arguments)))
