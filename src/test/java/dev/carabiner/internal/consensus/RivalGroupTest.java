package dev.carabiner.internal.consensus;

import static dev.carabiner.internal.consensus.ConsensusTestCluster.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.group.RivalCheck;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketCodec;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that no member gives up its group for one that only says that it lives. */
class RivalGroupTest {
    private static final Duration LONG = Duration.ofSeconds(15);
    private static final Generation RIVAL = new Generation("0/x", 1, List.of("dir:x:x", "dir:y:y", "dir:z:z"));
    private static final OperationResult COMMITTED =
            new OperationResult.Applied(new Version(1, 9), Version.NONE, Optional.empty());

    private final List<Packet.Call> asked = new ArrayList<>();
    private final RivalCheck check = new RivalCheck((to, packet) -> asked.add((Packet.Call) packet));

    private static ConsensusTestCluster pair() {
        ConsensusTestCluster cluster = new ConsensusTestCluster();
        cluster.startPair("a", "b");
        return cluster;
    }

    private static void hear(Consensus member, String from, Generation generation, String leader) {
        Packet.Announcement news =
                new Packet.Announcement(generation, true, leader, VotingStatus.ELIGIBLE, false, true, 2, Map.of());
        member.receive(from, PacketCodec.encode(news));
    }

    @Test
    void leader_thatWakesFromAPause_doesNotDissolveTheGroupThatReplacedItsOwn() {
        ConsensusTestCluster cluster = pair();
        String sleeper = cluster.leaderId();
        String other = sleeper.equals("a") ? "b" : "a";
        Generation old = cluster.leader().generation().orElseThrow();
        cluster.end(sleeper);
        cluster.pass(LONG);
        cluster.start("c");
        cluster.pass(LONG);
        cluster.write(other, number(7));

        hear(cluster.leader(), cluster.voter(sleeper), old, cluster.voter(sleeper));
        cluster.pass(LONG);

        assertThat(cluster.read(other)).contains(number(7));
    }

    @Test
    void lastVoter_thatHearsOfAGroupWithoutALeader_keepsItsRegisters() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c");
        cluster.write("c", number(5));
        cluster.pass(Duration.ofSeconds(1));
        cluster.end("a", "b");
        cluster.start("d");
        cluster.pass(LONG);

        hear(cluster.member("c"), cluster.voter("d"), RIVAL, "");
        cluster.pass(LONG);

        assertThat(cluster.member("c").beginAnew(cluster.voter("c"))).isEmpty();
        cluster.pass(LONG);
        assertThat(cluster.read("d")).contains(number(6));
    }

    /** It has no seat, and the voters of its own group have ended. So only the rival gives it a reason to wait. */
    @Test
    void member_thatLeavesItsGroupBesideARival_formsNoneDuringAShortCut() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c", "d");
        cluster.end("a", "b", "c");
        for (int millis = 0; millis < 5_000 && cluster.group("d").isPresent(); millis += 10) {
            hear(cluster.member("d"), cluster.voter("y"), RIVAL, cluster.voter("x"));
            cluster.pass(Duration.ofMillis(10));
        }
        List.of("a", "b", "c").forEach(cluster::vanish);
        cluster.member("d").formAlone();

        cluster.pass(Duration.ofSeconds(1));
        assertThat(cluster.group("d")).isEmpty();

        cluster.pass(LONG);
        assertThat(cluster.group("d")).isPresent();
    }

    @Test
    void members_ofADissolvedGroup_waitForTheRival_butNotForEver() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c");
        var _ = cluster.leader().seal(List.of(), "");

        cluster.pass(Duration.ofMillis(1_500));
        assertThat(cluster.group("a")).isEmpty();
        assertThat(cluster.group("b")).isEmpty();

        cluster.pass(LONG);
        assertThat(cluster.group("a")).isPresent().isEqualTo(cluster.group("b"));
    }

    @Test
    void reply_toTheQuestion_isProofOnce() {
        check.probe("x", RIVAL, 0);
        Packet.Reply reply = new Packet.Reply(asked.get(0).id(), COMMITTED);

        assertThat(check.onReply("x", new Packet.Reply(1, COMMITTED), 0)).isEmpty();
        assertThat(check.onReply("x", reply, 0)).contains(RIVAL);
        assertThat(check.onReply("x", reply, 0)).isEmpty();
    }

    /** Seed 5572 of the group simulation: the member had gone on alone meanwhile. */
    @Test
    void reply_toAQuestionOfAnEarlierGroup_isNoProof() {
        check.probe("x", RIVAL, 0);
        check.end();

        assertThat(check.onReply("x", new Packet.Reply(asked.get(0).id(), COMMITTED), 0))
                .isEmpty();
    }

    @Test
    void reply_thatRefusesOrIsLate_isNoProof() {
        long late = Duration.ofSeconds(1).toNanos();
        check.probe("x", RIVAL, 0);
        assertThat(check.onReply("x", new Packet.Reply(asked.get(0).id(), new OperationResult.Unknown()), 0))
                .isEmpty();

        check.probe("x", RIVAL, 0);
        assertThat(check.onReply("x", new Packet.Reply(asked.get(1).id(), COMMITTED), late))
                .isEmpty();
    }

    @Test
    void member_thatWaitsForAProof_givesNone() {
        check.probe("x", RIVAL, 0);
        Packet.Call question = asked.get(0);

        assertThat(check.refuses(question, 0)).isTrue();
        assertThat(check.refuses(new Packet.Call(1, "0/a", 1, new Operation.Read("r")), 0))
                .isFalse();
        assertThat(check.refuses(question, Duration.ofSeconds(1).toNanos())).isFalse();
    }
}
