package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Refusal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The commands that wait for the next batch of a shard. Bounded, and without those of
 * closed attempts.
 */
final class LaneInbox {
    /** How many commands may wait; each takes a fraction of a kilobyte. */
    static final int COMMAND_LIMIT = 20_000;

    private final AckWatermarks ackWatermarks;

    // Owned by the coordination context.
    private final ArrayDeque<LockCommand> commands = new ArrayDeque<>();

    LaneInbox(AckWatermarks ackWatermarks) {
        this.ackWatermarks = ackWatermarks;
    }

    /**
     * Takes a command, or returns why it cannot. If the coordinator has closed the attempt, the
     * command is a late copy and is dropped silently.
     */
    Optional<LockReply> offer(LockCommand command) {
        if (ackWatermarks.isClosed(command.origin())) {
            return Optional.empty();
        }
        if (commands.size() >= COMMAND_LIMIT) {
            String message =
                    "requests waiting for this shard: " + commands.size() + " (expected: below " + COMMAND_LIMIT + ")";
            return Optional.of(new LockReply.Refused(Refusal.UNAVAILABLE, message, Optional.empty()));
        }
        commands.add(command);
        return Optional.empty();
    }

    /** Takes back commands that were already in a batch. */
    void putBack(Collection<LockCommand> batch) {
        commands.addAll(batch);
    }

    int size() {
        return commands.size();
    }

    boolean isEmpty() {
        return commands.isEmpty();
    }

    /** The next batch, in the order of arrival. */
    List<LockCommand> next(int most) {
        List<LockCommand> batch = new ArrayList<>();
        while (!commands.isEmpty() && batch.size() < most) {
            LockCommand command = commands.remove();
            // A reclaim expects no reply, so the watermark may pass its number while it waits here.
            // It was in time when it arrived, and that is enough.
            boolean reclaims = command instanceof LockCommand.Reclaim;
            if (reclaims || !ackWatermarks.isClosed(command.origin())) {
                batch.add(command);
            }
        }
        return batch;
    }

    /** Empties the inbox, and returns the attempts that its commands came from. */
    List<AttemptId> drain() {
        List<AttemptId> origins = commands.stream().map(LockCommand::origin).toList();
        commands.clear();
        return origins;
    }
}
