package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.mesh.HazelcastMember;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.RaftStatus.State;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;

/** Logs when the voters become too few, and when they are enough again. */
final class RaftStatusLog {
    private static final Logger LOG = System.getLogger(RaftStatusLog.class.getName());

    /** How long the members that start together may take to reach each other. */
    private static final Duration WARNING_DELAY = Duration.ofSeconds(5);

    private List<HazelcastMember> awaited = List.of();
    private long awaitedSinceNanos;
    private boolean warned;
    private State last = State.FORMING;
    private List<RaftStatus.Survivor> survivors = List.of();
    private boolean ended;

    /** Stops logging: this member is leaving, and the remaining members report later changes. */
    void end() {
        ended = true;
    }

    /** Warns once of the members that keep this one waiting. Call this at each tick. */
    void awaits(List<HazelcastMember> members, long nowNanos) {
        if (!members.equals(awaited)) {
            awaited = members;
            awaitedSinceNanos = nowNanos;
            warned = false;
        }
        boolean isDue = !warned && !ended && nowNanos - awaitedSinceNanos >= WARNING_DELAY.toNanos();
        if (isDue && !members.isEmpty() && !members.contains(HazelcastMember.UNKNOWN)) {
            warned = true;
            LOG.log(
                    Level.WARNING,
                    "Hazelcast lists members that this one cannot reach: {0}",
                    RaftReport.shown(members));
        }
    }

    void update(RaftStatus status) {
        State now = status.state();
        // A first survivor is logged even if the state is unchanged. An election (SILENT) never is.
        boolean nextStep = !status.survivors().isEmpty() && survivors.isEmpty();
        survivors = status.survivors();
        if (ended || (now == last && !nextStep) || now == State.SILENT) {
            return;
        }
        // The member logs its wait for a group elsewhere. But an application that has not requested
        // a lock yet does not, and its operator needs the next step too.
        if (nextStep || (last != State.FORMING && now != State.FORMING)) {
            LOG.log(status.isLost() ? Level.WARNING : Level.INFO, "registers: " + status.explanation());
        }
        last = now;
    }
}
