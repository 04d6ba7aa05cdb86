package dev.carabiner.internal.consensus;

import static dev.carabiner.internal.consensus.ConsensusTestCluster.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.storage.LeftGroups;
import dev.carabiner.internal.consensus.storage.SeatState;
import dev.carabiner.internal.consensus.voters.OpenContacts;
import dev.carabiner.internal.consensus.voters.SameNameCheck;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how a group goes on whose voters fall behind, or lose their directories. */
class LostVoterTest {
    private static final Duration LONG = Duration.ofSeconds(15);

    private static List<String> followers(ConsensusTestCluster cluster) {
        return cluster.voters().stream()
                .filter(id -> !id.equals(cluster.leaderId()))
                .toList();
    }

    @Test
    void follower_thatLags90000Entries_servesWithinTwoSecondsOfTheLeadersDeath() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c");
        String behind = followers(cluster).get(0);
        cluster.write(behind, number(5));
        cluster.cut = (from, to) -> from.equals(behind) || to.equals(behind);
        for (int turn = 0; turn < 90; turn++) {
            IntStream.range(0, 1_000).forEach(read -> {
                var _ = cluster.leader().call(new Operation.Read("other"));
            });
            cluster.pass(Duration.ofMillis(10));
        }
        cluster.end(cluster.leaderId());
        cluster.cut = (from, to) -> false;

        // A read gives up after two seconds.
        assertThat(cluster.read(behind)).contains(number(5));
    }

    /** Returns a cluster of which {@code a} and {@code b} have died, and whose addresses stay silent. */
    private static ConsensusTestCluster withTwoSilentVoters() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c");

        cluster.write("c", number(5));
        cluster.pass(LONG);
        cluster.vanish("a");
        cluster.vanish("b");
        return cluster;
    }

    private static void start(ConsensusTestCluster cluster, String id, String name) {
        cluster.names.put(id, name);
        cluster.start(id);
        cluster.pass(LONG);
    }

    @Test
    void beginAnew_afterVotersCameBackAtOtherAddresses_worksThroughOneOfThem() {
        ConsensusTestCluster cluster = withTwoSilentVoters();
        start(cluster, "d", "a");
        assertThat(cluster.member("c").status().out()).containsExactly(cluster.voter("a"));
        assertThat(cluster.member("d").status().survivors()).isEmpty();
        start(cluster, "e", "b");

        assertThat(List.of("c", "d", "e"))
                .allSatisfy(id ->
                        assertThat(cluster.member(id).status().survivors()).containsExactly(cluster.voter("c")));
        assertThat(cluster.member("e").beginAnew(cluster.voter("c"))).isEmpty();
        cluster.pass(LONG);

        assertThat(cluster.read("d")).contains(number(6));
        assertThat(cluster.member("d").status().survivors()).isEmpty();
    }

    @Test
    void storedVoters_withoutDirectories_areProvenOutByTheirStoredNames() {
        ConsensusTestCluster cluster = new ConsensusTestCluster();
        Generation stored = new Generation("1/a", 2, List.of("a in memory", "b in memory", cluster.voter("c")));
        cluster.start("c", journal -> {
            journal.storeNames(Map.of("a in memory", "a", "b in memory", "b"));
            journal.begin(
                    new SeatState(new Packet.Start(stored, "", new Registers())),
                    new LeftGroups(Map.of(), Set.of(), ""));
        });

        start(cluster, "d", "a");
        assertThat(cluster.member("c").status().out()).containsExactly("a in memory");
        start(cluster, "e", "b");

        assertThat(cluster.member("c").status().survivors()).containsExactly(cluster.voter("c"));
    }

    @Test
    void memberWithoutASeat_thatHearsTheLastVoter_staysInItsGroup() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c", "d");
        String spare = cluster.spare();
        Optional<String> before = cluster.group(spare);
        List<Packet> fresh = new ArrayList<>();
        cluster.arrived = packet ->
                Stream.of(packet).filter(Packet.Fresh.class::isInstance).forEach(fresh::add);

        followers(cluster).forEach(cluster::end);
        cluster.pass(LONG);

        assertThat(cluster.group(spare)).isEqualTo(before);
        assertThat(fresh).isEmpty();
    }

    @Test
    void beginAnew_besideNewMembersWithOtherNames_isRefused() {
        ConsensusTestCluster cluster = withTwoSilentVoters();
        start(cluster, "d", "a");
        start(cluster, "e", "e");

        assertThat(cluster.member("c").beginAnew(cluster.voter("c")).orElseThrow())
                .contains("may still be running");
    }

    @Test
    void namesake_thatAnswersAPingFromBeforeTheVoterWasKnown_provesNothing() {
        OpenContacts contacts = new OpenContacts() {
            @Override
            public Collection<String> connected() {
                return List.of("second life");
            }

            @Override
            public boolean isListed(String id) {
                return true;
            }
        };
        SameNameCheck namesakes = new SameNameCheck("self", contacts, (to, packet) -> {});
        namesakes.onAnnouncement(news("first life"), 0);
        namesakes.onAnnouncement(news("second life"), 0);
        namesakes.tick(List.of("first life"), 0);
        namesakes.onAnnouncement(news("third life"), 0);

        namesakes.onPong("second life", -1);

        assertThat(namesakes.isReplaced("first life")).isTrue();
        assertThat(namesakes.isReplaced("third life")).isFalse();
    }

    /** An old journal may name a voter without a directory. */
    @Test
    void namesake_thatIsNotListed_provesNothingAboutAVoterWithoutADirectory() {
        OpenContacts contacts = () -> List.of("second life");
        SameNameCheck namesakes = new SameNameCheck("self", contacts, (to, packet) -> {});
        namesakes.onAnnouncement(news("first life"), 0);
        namesakes.onAnnouncement(news("second life"), 0);

        namesakes.onPong("second life", -1);

        assertThat(namesakes.isReplaced("first life")).isFalse();
    }

    private static Packet.Announcement news(String voter) {
        Generation generation = new Generation("0/g", 1, List.of(voter));
        return new Packet.Announcement(
                generation, true, "", VotingStatus.ELIGIBLE, false, true, 1, Map.of(voter, "first"));
    }

    @Test
    void survivors_ofFiveVoters_areLedByTheOneWithTheLongerLog() {
        ConsensusTestCluster cluster =
                new ConsensusTestCluster(new VoterPlan(5), LogLimits.DEFAULT, "a", "b", "c", "d", "e");
        String leader = cluster.leaderId();
        List<String> followers = followers(cluster).stream().sorted().toList();
        cluster.cut = (from, to) -> to.equals(followers.get(2));
        cluster.write(leader, number(5));
        cluster.pass(Duration.ofMillis(10));
        cluster.end(leader, followers.get(0), followers.get(1));
        cluster.cut = (from, to) -> false;
        cluster.start("f");
        cluster.pass(LONG);

        assertThat(cluster.member("f").status().survivors())
                .containsExactly(cluster.voter(followers.get(3)), cluster.voter(followers.get(2)));
    }
}
