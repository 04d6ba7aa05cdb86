package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.values.LeaseKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An owner that cancels a wait tells its coordinator at once, which would otherwise bring it to the next owner. */
public final class CancelCheck implements LockCheck {
    @Override
    public Optional<String> violation(LockHistory history) {
        Map<Optional<LeaseKey>, Map<String, Set<LockCommand.Acquire>>> queued = new HashMap<>();
        for (LockHistory.Said said : history.said()) {
            Asked asked = history.asked().get(said.to());
            if (asked == null) {
                continue; // The refusal of a reclaim.
            }
            Map<String, Set<LockCommand.Acquire>> byOwner =
                    queued.computeIfAbsent(asked.key(), first -> new HashMap<>());
            if (said.reply() instanceof LockReply.Queued && asked.command instanceof LockCommand.Acquire acquire) {
                byOwner.computeIfAbsent(said.owner(), first -> new HashSet<>()).add(acquire);
            } else if (said.reply() instanceof LockReply.Granted || said.reply() instanceof LockReply.Renewed) {
                byOwner.clear(); // The wait is over. What is cancelled later under that id may be a try.
            } else if (said.reply() instanceof LockReply.Cancelled cancelled
                    && byOwner.containsKey(said.owner())
                    && byOwner.remove(said.owner()).stream().anyMatch(acquire -> !isWithdrawn(history, acquire, said))
                    && asked.command instanceof LockCommand.Cancel cancel
                    && cancelled.ended()
                    && cancelled.token().isEmpty()
                    && !history.pushes().hasEndOfWait(cancel.key(), 0, said.atNanos())) {
                return Optional.of(
                        "no coordinator is told of " + cancel + " at " + LockHistory.seconds(said.atNanos()));
            }
        }
        return Optional.empty();
    }

    /** A coordinator brings no wait to the next owner that it has withdrawn. Its id may be that of a later try. */
    private static boolean isWithdrawn(LockHistory history, LockCommand.Acquire wait, LockHistory.Said cancelled) {
        return history.asked().values().stream()
                .anyMatch(asked -> asked.command instanceof LockCommand.Withdraw withdraw
                        && withdraw.origin().coordinator().equals(wait.origin().coordinator())
                        && withdraw.invocation() == wait.invocation()
                        && asked.sentNanos < cancelled.atNanos());
    }
}
