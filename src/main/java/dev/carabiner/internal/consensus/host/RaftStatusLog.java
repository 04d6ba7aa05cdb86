package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.RaftStatus.State;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;

/** Logs when the voters become too few, and when they are enough again. */
final class RaftStatusLog {
    private static final Logger LOG = System.getLogger(RaftStatusLog.class.getName());

    private State last = State.FORMING;
    private List<RaftStatus.Survivor> survivors = List.of();
    private boolean ended;

    /** Stops logging: this member is leaving, and the remaining members report later changes. */
    void end() {
        ended = true;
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
