package dev.carabiner.internal.consensus;

import static dev.carabiner.internal.consensus.ConsensusTestCluster.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketCodec;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how registers and their tokens pass from one group to another. */
class GroupChangeTest {
    private static final Duration LONG = Duration.ofSeconds(15);

    /** Returns two groups of two members each, of which that of {@code b} is the younger one. */
    private static ConsensusTestCluster twoGroups() {
        ConsensusTestCluster cluster = new ConsensusTestCluster();
        List<String> older = List.of("a", "c");
        cluster.cut = (from, to) -> older.contains(from) != older.contains(to);
        cluster.startPair("a", "c");
        cluster.startPair("b", "d");
        cluster.write("a", number(5));
        cluster.write("b", number(900));
        return cluster;
    }

    @Test
    void groups_thatMeet_goOnInTheOlderOne_aboveTheTokensOfBoth() {
        ConsensusTestCluster cluster = twoGroups();
        Optional<String> older = cluster.group("a");

        cluster.cut = (from, to) -> false;
        for (int millis = 0; millis < 5_000 && !cluster.group("b").equals(older); millis++) {
            cluster.pass(Duration.ofMillis(1));
        }

        assertThat(cluster.group("b")).isEqualTo(older);
        assertThat(cluster.read("b")).as("the first thing that b sees there").contains(number(901));
        assertThat(cluster.read("a")).contains(number(901));
    }

    @Test
    void member_thatGoesOnAlone_raisesTheTokens() {
        ConsensusTestCluster cluster = new ConsensusTestCluster();
        cluster.startPair("a", "b");
        cluster.write("a", number(5));

        cluster.end("a");
        cluster.pass(LONG);
        cluster.start("c");
        cluster.pass(LONG);

        assertThat(cluster.read("b")).contains(number(6));
    }

    @Test
    void lastVoter_thatMayLackCommits_waitsForAnOperator() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c");
        Optional<String> before = cluster.group("c");

        cluster.end("a", "b");
        cluster.pass(LONG);

        cluster.start("d");
        cluster.start("e");
        cluster.pass(LONG);
        cluster.start("f");
        cluster.pass(LONG);

        assertThat(cluster.group("c")).isEqualTo(before);
    }

    @Test
    void beginAnew_withoutProofThatAMajorityHasEnded_isRefused() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c");
        Optional<String> before = cluster.group("c");
        assertThat(cluster.member("c").beginAnew(cluster.voter("c")).orElseThrow())
                .contains("have a leader");

        cluster.end("a");
        cluster.kill("b");
        cluster.pass(LONG);

        assertThat(cluster.member("c").beginAnew(cluster.voter("c")).orElseThrow())
                .contains("may still be running");
        assertThat(cluster.group("c")).isEqualTo(before);
    }

    @Test
    void beginAnew_askedOfAnotherMember_goesOnWithTheRegistersOfTheVoter() {
        ConsensusTestCluster cluster =
                new ConsensusTestCluster(new VoterPlan(5), LogLimits.DEFAULT, "a", "b", "c", "d", "e");
        cluster.write("e", number(5));
        cluster.end("a", "b", "c");
        cluster.start("f");
        cluster.pass(LONG);

        assertThat(cluster.member("d").beginAnew(cluster.voter("a")).orElseThrow())
                .contains("is not responding");
        assertThat(cluster.member("d").beginAnew(cluster.voter("e"))).isEmpty();
        cluster.pass(LONG);

        assertThat(cluster.group("d").orElseThrow()).endsWith("/" + cluster.voter("e"));
        assertThat(cluster.read("f")).contains(number(6));
    }

    @Test
    void formAlone_servesFromTheSecondMemberOn() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("b");
        cluster.mayForm = false;
        cluster.member("b").formAlone();
        cluster.pass(LONG);
        assertThat(cluster.outcome(cluster.member("b").register("r").read()).failed())
                .isTrue();

        cluster.start("a");
        cluster.pass(LONG);
        cluster.write("a", number(5));

        assertThat(cluster.read("b")).contains(number(5));
    }

    /** Seeds 3125285, 3175388 and 3837919: the new members formed a second group. */
    @Test
    void threeNewMembers_behindAPartitionWithoutAJoinList_waitForTheGroup() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c");
        cluster.write("a", number(5));
        List<String> fresh = List.of("d", "e", "f");
        cluster.mayForm = false;
        cluster.cut = (from, to) -> fresh.contains(from) != fresh.contains(to);
        fresh.forEach(cluster::start);
        cluster.pass(LONG);
        assertThat(fresh).allSatisfy(id -> assertThat(cluster.group(id)).isEmpty());

        cluster.cut = (from, to) -> false;
        cluster.pass(LONG);

        assertThat(cluster.read("f")).contains(number(5));
    }

    @Test
    void formAlone_besideARunningGroup_joinsIt() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c");
        List<String> groups = new ArrayList<>();
        cluster.arrived = packet -> {
            if (packet instanceof Packet.Announcement news) {
                groups.add(news.generation().group());
            }
        };
        cluster.cut = (from, to) -> to.equals("d");
        cluster.start("d");
        cluster.member("d").formAlone();
        cluster.pass(Duration.ofSeconds(1));
        cluster.cut = (from, to) -> false;
        cluster.pass(LONG);

        assertThat(groups).containsOnly(cluster.group("d").orElseThrow());
    }

    @Test
    void voter_thatCannotApplyAnEntry_appliesItLater() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c");
        cluster.write("a", number(5));
        cluster.outOfMemory = "a";

        var _ = cluster.leader().call(new Operation.Raise(70));
        cluster.pass(LONG);
        var _ = cluster.leader()
                .seal(Stream.of("a", "b", "c").map(cluster::voter).toList(), cluster.voter("a"));
        cluster.pass(LONG);

        assertThat(cluster.outOfMemory).isEmpty();
        assertThat(cluster.leaderId()).isEqualTo("a");
        assertThat(cluster.read("a")).contains(number(70));
    }

    /** Seeds 3038543 and 3975982: the new group gave way to the old one, and all registers were lost. */
    @Test
    void newGroup_doesNotEndOnTheWordOfAMemberThatStillBelievesInTheOldOne() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c");
        cluster.write("a", number(5));
        Packet.Announcement stale = new Packet.Announcement(
                cluster.leader().generation().orElseThrow(),
                true,
                cluster.voter("a"),
                VotingStatus.ELIGIBLE,
                false,
                false,
                0,
                Map.of());
        cluster.end("b", "c");
        cluster.start("d");
        cluster.pass(LONG);
        assertThat(cluster.member("a").beginAnew(cluster.voter("a"))).isEmpty();

        cluster.member("a").receive(cluster.voter("d"), PacketCodec.encode(stale));
        cluster.pass(LONG);

        assertThat(cluster.read("d")).contains(number(6));
    }

    /** Seed 3082217: the voters of that seal had gone on, and were replaced in order. */
    @Test
    void voter_withASealThatOthersCouldCarryOutWithoutIt_doesNotGoOnAlone() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c");
        cluster.drain("c");
        cluster.pass(LONG);
        Optional<Generation> ofTwo = cluster.member("b").generation();
        cluster.arrived = packet -> {
            if (!cluster.member("a").generation().equals(ofTwo)) {
                cluster.cut = (from, to) -> from.equals("b") || to.equals("b");
            }
        };
        cluster.start("d");
        cluster.pass(LONG);
        cluster.write("a", number(5));

        cluster.end("a", "d");
        cluster.pass(LONG);

        assertThat(cluster.member("b").generation()).isEqualTo(ofTwo);
    }
}
