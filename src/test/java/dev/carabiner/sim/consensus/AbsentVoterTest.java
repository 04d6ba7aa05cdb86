package dev.carabiner.sim.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.sim.service.Hushed;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A voter that is away while the group shrinks and grows keeps its part in the quorum. */
@ExtendWith(Hushed.class)
final class AbsentVoterTest {
    private static final VoterPlan THREE = new VoterPlan(3);
    private static final VoterPlan FIVE = new VoterPlan(5);

    /** Returns three members, of which one has crashed, one has stopped, and the first is left. */
    private static ScriptedHosts shrunk(VoterPlan plan) {
        ScriptedHosts cluster = new ScriptedHosts(3, plan);
        cluster.kill(2);
        cluster.runFor(2);
        cluster.stop(1);
        assertThat(voters(cluster)).containsExactly(cluster.voter(0));
        return cluster;
    }

    /** Returns five members, of which only the first is left, and the last has crashed. */
    private static ScriptedHosts shrunkFromFive() {
        ScriptedHosts cluster = new ScriptedHosts(5, FIVE);
        cluster.kill(4);
        cluster.runFor(2);
        List.of(3, 2, 1).forEach(cluster::stop);
        assertThat(voters(cluster)).containsExactly(cluster.voter(0));
        return cluster;
    }

    private static List<String> voters(ScriptedHosts cluster) {
        return cluster.hosts.history().newest().members().toList();
    }

    private static void assertServesWithTheAbsentVoter(ScriptedHosts cluster) {
        cluster.start(0, 1);
        cluster.serve();
        cluster.kill(0);
        cluster.start(2);
        cluster.serve();
    }

    @Test
    void voter_thatCrashedBeforeAGracefulRestart_makesAQuorum() {
        assertServesWithTheAbsentVoter(shrunk(THREE));
    }

    @Test
    void voter_thatCrashedBeforeAllOthersRestarted_makesAQuorum() {
        ScriptedHosts cluster = shrunk(THREE);
        cluster.stop(0);
        assertServesWithTheAbsentVoter(cluster);
    }

    @Test
    void voters_ofFive_thatStoppedOrCrashed_makeAQuorum() {
        ScriptedHosts cluster = shrunkFromFive();
        cluster.start(2, 3);
        cluster.serve();
        cluster.kill(0, 2);
        cluster.start(1, 4);
        cluster.serve();
    }

    @Test
    void voters_ofAParkedGroupThatANewMemberTookOver_getTheirSeats() {
        ScriptedHosts cluster = shrunkFromFive();
        cluster.at(1).get(0).disk.put(JournalFile.NAME, Optional.empty());
        cluster.start(1);
        cluster.runFor(2);
        cluster.stop(0);
        assertThat(voters(cluster)).containsExactly(cluster.voter(1));

        cluster.start(2, 3);
        cluster.serve();

        assertThat(voters(cluster)).hasSize(5).contains(cluster.voter(0), cluster.voter(4));
    }

    @Test
    void voters_thatStopBeforeTheyWereEverServed_getTheirSeats() {
        // With this seed, all five members stop 34 ms after their first election.
        assertThat(new OperatorSimulation(18_125).run().violations()).isEmpty();
    }

    @Test
    void voter_thatIsDrainedWhileTheGroupIsParked_getsNoSeat() {
        ScriptedHosts cluster = shrunkFromFive();
        cluster.start(4);
        cluster.runFor(2);
        cluster.drain(4);
        cluster.kill(0);
        cluster.start(0, 1, 2);
        cluster.serve();
        assertThat(voters(cluster)).hasSize(4).doesNotContain(cluster.voter(4));
    }

    @Test
    void voter_whoseDrainParksTheGroup_getsNoSeat() {
        ScriptedHosts cluster = new ScriptedHosts(3, THREE);
        cluster.kill(2);
        cluster.drain(1);
        cluster.start(2);
        cluster.serve();
        assertThat(voters(cluster)).containsExactly(cluster.voter(0), cluster.voter(2));
    }

    @Test
    void voter_whoseDirectoryIsLost_getsNoSeat() {
        ScriptedHosts cluster = new ScriptedHosts(3, THREE);
        cluster.kill(2);
        cluster.drain(1);
        cluster.at(2).get(0).disk.put(JournalFile.NAME, Optional.empty());
        cluster.start(2);
        cluster.serve();
        assertThat(voters(cluster)).containsExactly(cluster.voter(0), cluster.voter(2));
    }

    @Test
    void copies_ofMembersThatAreNotListed_areKnownToAll() {
        ScriptedHosts cluster = shrunkFromFive();
        cluster.hosts.history().keepTheState();
        cluster.kill(0);
        cluster.at(0).get(0).disk.put(JournalFile.NAME, Optional.empty());
        cluster.hosts.setup = new GroupSimulation.Setup(5, 3, THREE);
        cluster.start(0, 1, 2, 3, 4);
        cluster.runFor(5);

        // All have a copy now, so none is fresh and introduces the others.
        cluster.kill(3, 4);
        cluster.start(3, 4);
        cluster.runFor(5);

        assertThat(cluster.hosts.running())
                .allSatisfy(process ->
                        assertThat(process.consensus().status().survivors()).contains(cluster.voter(4)));
    }
}
