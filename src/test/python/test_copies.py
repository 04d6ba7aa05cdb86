"""Clients that were pickled or copied."""

import copy
import gc
import pickle

import pytest

from carabiner_client import AccessError, Client, UnavailableError
from scripted import working

# Client("http://127.0.0.1:8080", holder="stored")
PICKLE_OF_0_6_0 = (
    b"ccopy_reg\n_reconstructor\np0\n(ccarabiner_client._client\nClient\np1\nc__builtin__\nobject\np2\nNtp3\nRp4"
    b"\n(dp5\nV_engines\np6\n(dp7\nsV_closed\np8\nI00\nsV_settings\np9\ng0\n(ccarabiner_client._settings\nSettin"
    b"gs\np10\ng2\nNtp11\nRp12\n(dp13\nVaddresses\np14\n(lp15\ng0\n(ccarabiner_client._settings\nAddress\np16\ng"
    b"2\nNtp17\nRp18\n(dp19\nVhost\np20\nV127.0.0.1\np21\nsVport\np22\nI8080\nsVsecure\np23\nI00\nsVpath\np24\nV"
    b"/v1/ws\np25\nsbasVcredential\np26\nNsVholder\np27\nVstored\np28\nsVdiscover\np29\nI01\nsVuses_tls\np30\nI0"
    b"0\nsV_tls\np31\nNsbsV_cluster\np32\ng0\n(ccarabiner_client._cluster\nOwnCluster\np33\ng2\nNtp34\nRp35\n(dp"
    b"36\nV_given\np37\ng15\nsV_own\np38\nNsV_last_member_had_id\np39\nI00\nsV_familiar\np40\nc__builtin__\nset\n"
    b"p41\n((lp42\ntp43\nRp44\nsV_listed\np45\n(dp46\nsV_elsewhere\np47\n(dp48\nsV_elsewhere_since\np49\nFinf\ns"
    b"V_warned\np50\n(dp51\nsbsb."
)


@pytest.mark.parametrize("method", ["spawn", "forkserver"])
def test_used_client_goes_to_a_new_process(cluster, name, method):
    assert cluster.run_python(f"""
        import multiprocessing, operator
        from carabiner_client import Client
        client = Client()
        with client.lock({name!r}) as lease, multiprocessing.get_context({method!r}).Pool(1) as pool:
            state = pool.apply(operator.methodcaller("call", "lock.get", lock={name!r}), [client])
            print(state["holders"][0]["token"] == lease.token)
        """) == ["True"]


@pytest.mark.parametrize("duplicate", [copy.copy, copy.deepcopy])
def test_copy_that_is_closed_or_dropped_costs_no_lease(client, name, duplicate):
    with client.lock(name) as lease:
        with duplicate(client) as twin:
            assert twin.try_lock(name) is None
        duplicate(client)
        gc.collect()

        assert client.try_lock(name) is None
        assert lease.held()


def test_unpickled_client_keeps_to_the_cluster(scripted):
    own, other = scripted(working), scripted(working)
    other.welcome, other.refuses = {"cluster": "bank"}, True
    with Client(own.url, other.url) as client:
        client.call("ping")
        pickled = pickle.dumps(client)
    own.refuses, other.refuses = True, False

    with pickle.loads(pickled) as twin, pytest.raises(UnavailableError, match="keeps to test"):
        twin.try_lock("a")


def test_pickle_of_a_release_opens(scripted):
    member = scripted(working)
    port = member.url.rpartition(":")[2]

    with pickle.loads(PICKLE_OF_0_6_0.replace(b"8080", port.encode())) as client:
        client.acquire("a").release()

    assert member.received("lock.acquire")[0]["holder"] == "stored"


def test_context_for_tls_is_refused_with_the_cure(client):
    with pytest.raises(TypeError, match=r"^tls: .*expected: a function"):
        pickle.dumps(client)


@pytest.fixture
def from_variables(monkeypatch):
    monkeypatch.setenv("CARABINER_URL", "http://127.0.0.1:1")
    monkeypatch.setenv("CARABINER_CREDENTIAL", "cbn_secret")
    return Client()


@pytest.mark.parametrize("duplicate", [lambda client: client, copy.copy, copy.deepcopy])
def test_pickle_has_no_token_from_the_variables(from_variables, duplicate):
    pickled = pickle.dumps(duplicate(from_variables))

    assert b"cbn_secret" not in pickled + pickle.dumps(pickle.loads(pickled))


def test_unpickled_client_reads_the_token_of_its_own_process(from_variables, monkeypatch):
    pickled = pickle.dumps(from_variables)
    monkeypatch.setenv("CARABINER_CREDENTIAL", "cbn_other")

    assert pickle.loads(pickled)._settings.read_token() == "cbn_other"


@pytest.mark.parametrize(("variable", "value"), [("CARABINER_CREDENTIAL", ""), ("CARABINER_URL", "http://127.0.0.1:2")])
def test_unpickled_client_without_a_token_for_its_cluster_is_refused(from_variables, monkeypatch, variable, value):
    pickled = pickle.dumps(from_variables)
    monkeypatch.setenv(variable, value)

    with pickle.loads(pickled) as twin, pytest.raises(AccessError, match=rf"{variable}: .*expected"):
        twin.try_lock("a")


def test_pickle_has_a_credential_that_was_an_argument(from_variables):
    pickled = pickle.dumps(Client(credential="cbn_given"))

    assert pickle.loads(pickled)._settings.read_token() == "cbn_given"
