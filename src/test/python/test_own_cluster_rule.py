"""The clauses of rule R6, without a clock or a socket."""

import pytest

from carabiner_client._cluster import Answer, Identity, OwnCluster
from carabiner_client._settings import Address

OWN, NEW, BANK = Identity("shop", "own"), Identity("shop", "new"), Identity("bank", "new")


def addresses(hosts):
    return [Address.parse(f"http://{host}:8080") for host in hosts]


def at(host, cluster, former_id=None, ip=None):
    return Answer(addresses(host)[0], ip or host, cluster, former_id)


def connected(given, listed=""):
    """The own cluster has answered at `a`. Each letter is a host."""
    cluster = OwnCluster(addresses(given))
    cluster.found_own(at("a", OWN))
    cluster.listed(addresses(listed))
    return cluster


def follows(cluster, *others, now=0, has_silent=False, dead_ips=()):
    ips = {other.address: list(dead_ips) for other in others}
    for other in others:
        cluster.found_other(other, now)
        ips[other.address].append(other.ip)
    return cluster.choose(list(others), now, ips=ips, has_silent=has_silent) is not None


@pytest.mark.parametrize(
    ("given", "listed", "others", "expected"),
    [
        pytest.param("abc", "", [at("b", BANK), at("c", BANK)], True, id="most given addresses"),
        pytest.param("abcd", "bcd", [at("a", BANK), at("b", BANK)], False, id="half of them"),
        pytest.param("abc", "", [at("b", BANK), at("c", NEW)], False, id="two clusters share most"),
        pytest.param("ab", "", [at("b", BANK, ip="x"), at("b", BANK, ip="y")], False, id="a name counts once"),
        pytest.param("abc", "", [at("a", NEW)], True, id="has answered there"),
        pytest.param("abc", "b", [at("b", NEW)], True, id="has listed it"),
        pytest.param("abc", "x", [at("b", NEW, ip="x")], True, id="has listed its IP address"),
        pytest.param("abc", "c", [at("b", NEW)], False, id="not familiar"),
        pytest.param("a", "bc", [at("b", NEW), at("c", NEW)], False, id="only discovered"),
        pytest.param("a", "b", [at("b", NEW, "own")], True, id="has served the own id"),
        pytest.param("a", "b", [at("b", NEW, "old")], False, id="has served another id"),
    ],
)
def test_round_decides(given, listed, others, expected):
    assert follows(connected(given, listed), *others) == expected


def test_silence_delays_only_a_familiar_address_and_anew_in_each_outage():
    cluster = connected("abc", "bc")
    assert follows(cluster, at("a", NEW), at("b", NEW), has_silent=True)
    assert follows(cluster, at("a", NEW, "own"), has_silent=True)
    assert not follows(cluster, at("a", NEW), now=59, has_silent=True)
    assert follows(cluster, at("a", NEW), now=60, has_silent=True)
    cluster.found_own(at("a", OWN))
    assert not follows(cluster, at("a", NEW), now=61, has_silent=True)


def test_name_leads_elsewhere_only_with_most_of_its_ip_addresses_of_one_version():
    assert not follows(connected("a"), at("a", BANK, ip="x"), dead_ips=["y"])
    assert follows(connected("a"), at("a", BANK, ip="x"), at("a", BANK, ip="y"), dead_ips=["z"])
    assert follows(connected("a"), at("a", BANK, ip="x"), dead_ips=["::1"])


def test_address_beside_the_own_cluster_is_not_familiar_until_it_is_listed_again():
    cluster, other = connected("abc", "bx"), at("b", NEW, ip="x")
    cluster.found_other(other, 0)
    cluster.found_own(at("c", OWN))
    assert not follows(cluster, other)
    cluster.listed(addresses("b"))
    assert follows(cluster, other)


def test_following_starts_anew():
    cluster = connected("abc", "bc")
    cluster.follow(NEW)
    cluster.found_own(at("a", NEW))
    assert not cluster.matches(OWN)
    assert not follows(cluster, at("b", OWN))


def test_missing_id_matches_by_name_and_the_first_id_stays():
    cluster, unknown = OwnCluster(addresses("ab")), Identity("shop", None)
    cluster.found_own(at("a", unknown))
    assert cluster.matches(NEW)
    assert not cluster.matches(Identity("bank", None))
    assert cluster.warning(at("b", BANK)).endswith("bank (id new); this client keeps to shop")
    cluster.found_own(at("a", OWN))
    cluster.found_own(at("a", unknown))
    assert cluster.matches(unknown)
    assert not cluster.matches(NEW)


def test_oldest_listed_ip_addresses_are_forgotten_but_no_given_one():
    cluster = connected("abc", ["x", *(f"host{number}" for number in range(1000))])
    assert not follows(cluster, at("b", NEW, ip="x"))
    assert follows(cluster, at("a", NEW))
