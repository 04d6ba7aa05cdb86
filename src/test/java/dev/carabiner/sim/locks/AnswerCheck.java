package dev.carabiner.sim.locks;

import java.util.List;
import java.util.Optional;

/**
 * An owner says that a lease is granted or renewed only if the lease stands in what the register
 * has confirmed, not only between two commands of a batch.
 */
public final class AnswerCheck implements LockCheck {
    private final boolean exactly;

    /**
     * @param exactly whether no member was ever paused. A paused member may send an answer later
     *     than the next commit. Then the lease must have stood in any earlier value of that owner.
     */
    public AnswerCheck(boolean exactly) {
        this.exactly = exactly;
    }

    @Override
    public Optional<String> violation(LockHistory history) {
        return history.answers().all().stream()
                .filter(told -> !stood(history, told))
                .findFirst()
                .map(told -> told.said().owner() + " answered " + told.said().reply() + " to "
                        + told.asked().command + " at "
                        + LockHistory.seconds(told.said().atNanos())
                        + ", which its register did not hold");
    }

    private boolean stood(LockHistory history, GrantAnswers.Told told) {
        List<Stand> stands = history.stands(told.key(), 0, told.said().atNanos());
        for (int i = stands.size() - 1; i >= 0; i--) {
            Stand stand = stands.get(i);
            if (stand.writer().equals(told.said().owner())) {
                boolean holds = stand.isInUse(told.key(), told.token());
                if (holds || exactly) {
                    return holds;
                }
            }
        }
        return false;
    }
}
