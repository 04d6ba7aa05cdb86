package dev.carabiner.sim.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Member;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.sim.SimMembers;
import dev.carabiner.sim.SimMembers.SimMember;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.locks.LockHistory;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A member of the release before sleeps through the switch to the next format, and then has to lead. */
@ExtendWith(Hushed.class)
final class OutdatedLeaderTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final SimMembers cluster = new SimMembers(1, Duration.ofSeconds(1));
    private final SimScheduler scheduler = cluster.scheduler();

    @Test
    void newMember_takesADeadOneOutOfTheRing_whichTheLeaderCannotWrite() {
        var group = cluster.keepRegisters(3, new VoterPlan(3), new LockHistory(scheduler, key -> 0, 0));
        group.leaveTheLeadAlone(LogLimits.DEFAULT);
        SimMember outdated = cluster.start("n0");
        scheduler.runFor(Duration.ofSeconds(2));
        SimMember third = cluster.start("n2");
        SimMember upgraded = cluster.start("n1");
        scheduler.runFor(LONG);
        cluster.pause(outdated);
        scheduler.runFor(LONG);
        cluster.resume(outdated);
        scheduler.runFor(LONG);
        assertThat(cluster.isLeftBehind(outdated)).isTrue();
        // Of two voters, the one that is left goes on alone, and so has to lead.
        cluster.release(third).onSuccess(released -> scheduler.world().run(() -> cluster.kill(third)));
        scheduler.runFor(LONG);

        cluster.kill(upgraded);
        scheduler.runFor(Duration.ofSeconds(1));
        SimMember restarted = cluster.start("n1");
        scheduler.runFor(LONG);

        assertThat(group.leader()).contains(outdated.id());
        assertThat(restarted.view().members()).extracting(Member::id).containsExactly(restarted.id());
    }
}
