"""When the client leaves a member, against scripted members."""

from carabiner_client import Client
from members import TIMEOUT
from scripted import cut_off, working


def test_member_without_a_quorum_is_left_after_three_probes(scripted):
    member = scripted(cut_off, [scripted(working)])

    with Client(member.url) as client, client.lock("a", wait=TIMEOUT):
        assert len(member.received("cluster.health")) >= 3
