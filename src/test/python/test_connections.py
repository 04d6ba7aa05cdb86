"""Failovers, outages, and credentials and certificates that change."""

import queue
import signal
import socket
import ssl
from concurrent.futures import ThreadPoolExecutor

import pytest

from carabiner_client import AccessError, Client, UnavailableError
from members import CARABINER, TIMEOUT, free_port, run, running, until


def test_silent_address_is_overtaken(cluster, name, caplog, monkeypatch):
    monkeypatch.setattr("carabiner_client._dial._DIAL_TIMEOUT", 600)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        for number in range(6):  # The order of addresses is random.
            with cluster.client(f"https://127.0.0.1:{silent.getsockname()[1]}", cluster.urls["a"]) as client:
                client.acquire(f"{name}/{number}", wait=10).release()
    assert "no connection" not in caplog.text


def test_outage_ends_a_wait_with_its_cause():
    port = free_port()
    with Client(f"http://127.0.0.1:{port}") as client, pytest.raises(UnavailableError, match=str(port)):
        client.try_lock("a")


@pytest.mark.parametrize(
    ("options", "cause"),
    [
        ({"credential": None}, "requires a credential"),
        ({"credential": "wrong"}, "unauthenticated: wss://"),
        ({"credential": b"secret\xa0".decode}, "UnicodeDecodeError(?!.*secret)"),
        ({"tls": None}, "CERTIFICATE_VERIFY_FAILED"),
    ],
)
def test_refusal_ends_an_endless_wait(cluster, name, options, cause):
    dead = f"https://127.0.0.1:{free_port()}"
    with cluster.client(dead, *cluster.urls.values(), **options) as client, pytest.raises(AccessError, match=cause):
        client.acquire(name)


@pytest.mark.parametrize(
    "response",
    [
        b"HTTP/1.1 403 Forbidden\r\nContent-Length: 6\r\n\r\nno way",
        b"HTTP/1.1 403 Forbidden\r\n\r\nno way",
        b"HTTP/1.0 403 Forbidden\r\n\r\nno way",
        b"HTTP/1.1 403 Forbidden\r\nTransfer-Encoding: chunked\r\n\r\n6\r\nno way\r\n0\r\n\r\n",
    ],
    ids=["length", "no length", "HTTP/1.0", "chunks"],
)
def test_refusal_by_a_proxy_is_an_access_error(response):
    with (
        socket.create_server(("127.0.0.1", 0)) as proxy,
        ThreadPoolExecutor() as pool,
        Client(f"http://127.0.0.1:{proxy.getsockname()[1]}") as client,
    ):
        acquiring = pool.submit(client.try_lock, "a")
        with proxy.accept()[0] as connection:
            connection.recv(4096)
            connection.sendall(response)

        with pytest.raises(AccessError, match=r"forbidden: .* 403: .*no way"):
            acquiring.result(TIMEOUT)


def test_revoked_token_fails_calls_while_renewals_wait_for_the_next(cluster, name, state):
    file = cluster.root / "a/tokens.yaml"  # One member that knows the token is enough.
    original = file.read_text()
    printed = run([*CARABINER, "token", "admin", "--scope=admin", f"--file={file}"]).stdout
    token = next(word for word in printed.split() if word.startswith("cbn_"))
    with cluster.client(credential=lambda: token) as client, until(lambda: client.acquire(name, ttl=600)):
        file.write_text(original)
        with pytest.raises(AccessError):
            client.acquire(name)
        token = cluster.token

        until(lambda: state()["holders"][0]["renewals"])


def test_client_certificate_is_read_for_each_connection(cluster, tmp_path):
    own, ca = str(cluster.root / "a/member.pem"), str(cluster.root / "ca.pem")
    host, port = cluster.urls["a"].removeprefix("https://").removesuffix(":8080"), free_port()
    settings = {"HTTP_TLS_CERTIFICATE": own, "HTTP_TLS_KEY": own, "HTTP_TLS_CLIENT_CA": ca, "HTTP_HOST": host}
    settings |= {"CLUSTER_NAME": f"mutual-{port}", "CLUSTER_PORT": "0", "CLUSTER_MESH_PORT": str(free_port())}
    variables = {f"CARABINER_{key}": value for key, value in settings.items()}
    context = ssl.create_default_context(cafile=ca)
    with (
        running([*CARABINER, "node", f"--port={port}", f"--data-dir={tmp_path}/data"], variables, cwd=tmp_path),
        Client(f"https://{host}:{port}", tls=lambda: context) as client,
    ):
        with pytest.raises(AccessError, match="CERTIFICATE"):
            client.acquire("a", wait=TIMEOUT)
        context = ssl.create_default_context(cafile=ca)
        context.load_cert_chain(own)

        with client.lock("a", wait=TIMEOUT) as lease:
            assert lease.held()


@pytest.mark.parametrize("fault", [signal.SIGKILL, signal.SIGSTOP])
def test_leases_and_a_wait_outlast_the_only_listed_member(cluster, name, fault):
    leader = cluster.await_whole()
    tokens = queue.SimpleQueue()  # The source of the token hangs at the failover.
    tokens.put(cluster.token)
    with ThreadPoolExecutor() as pool, cluster.client(cluster.urls[leader], credential=tokens.get) as client:
        leases = [client.acquire(f"{name}/{number}", ttl=60) for number in range(50)]
        waiting = pool.submit(client.acquire, leases[0].name)
        until(lambda: client.call("lock.get", lock=leases[0].name)["waiting"])
        cluster.processes[leader].send_signal(fault)
        try:
            until(lambda: client.call("lock.get", lock=leases[-1].name)["holders"][0]["renewals"])
            for lease in leases:
                lease.release()
            with waiting.result(TIMEOUT) as successor:
                assert successor.token > leases[0].token
        finally:
            cluster.stop(leader, signal.SIGKILL)
            cluster.start(leader)
