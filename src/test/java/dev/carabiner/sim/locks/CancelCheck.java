package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An owner that cancels a wait tells its coordinator at once, which would otherwise bring it to the next owner. */
public final class CancelCheck implements LockCheck {
    @Override
    public Optional<String> violation(LockHistory history) {
        Set<List<?>> queued = new HashSet<>();
        for (LockHistory.Said said : history.said()) {
            Asked asked = history.asked().get(said.to());
            if (asked == null) {
                continue; // The refusal of a reclaim.
            }
            List<?> wait = List.of(said.owner(), asked.key());
            if (said.reply() instanceof LockReply.Queued) {
                queued.add(wait);
            } else if (said.reply() instanceof LockReply.Granted || said.reply() instanceof LockReply.Renewed) {
                queued.remove(wait); // What is cancelled later under that id may be a try.
            } else if (said.reply() instanceof LockReply.Cancelled cancelled
                    && queued.remove(wait)
                    && asked.command instanceof LockCommand.Cancel cancel
                    && cancelled.ended()
                    && cancelled.token().isEmpty()
                    && history.endPushedNanos(cancel.key()) > said.atNanos()) {
                return Optional.of(
                        "no coordinator is told of " + cancel + " at " + LockHistory.seconds(said.atNanos()));
            }
        }
        return Optional.empty();
    }
}
