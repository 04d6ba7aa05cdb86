package dev.carabiner.sim.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.sim.service.Hushed;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** One voter, and two members without a vote. All checks of {@link PowerHistory} apply. */
@ExtendWith(Hushed.class)
final class OnlyVoterTest {
    private final ScriptedHosts cluster = new ScriptedHosts(3, new VoterPlan(1));

    @Test
    void voter_thatStops_waitsForNoOtherMember() {
        cluster.stop(0);
        cluster.start(0);

        cluster.serve();
    }

    @Test
    void voter_thatIsDrained_keepsTheState() {
        cluster.drain(0);
        assertThat(cluster.at(0).get(0).journal().hasSeat()).isTrue();

        cluster.start(0);
        cluster.serve();
    }

    @Test
    void members_whileTheVoterIsDown_waitForIt() {
        cluster.kill(0);
        cluster.runFor(1);
        long sinceNanos = cluster.scheduler.nowNanos();
        cluster.runFor(120);
        assertThat(cluster.hosts.running()).hasSize(2).allMatch(member -> member.countedNanos < sinceNanos);

        cluster.start(0);
        cluster.serve();
    }

    @Test
    void members_ofAVoterThatHasLostItsDirectory_joinItsNewGroup() {
        cluster.kill(0);
        cluster.at(0).get(0).disk.put(JournalFile.NAME, Optional.empty());
        cluster.hosts.history().keep(Optional.empty());

        cluster.start(0);
        cluster.serve();
    }
}
