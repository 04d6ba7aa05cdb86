package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.values.LeaseKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A command that a coordinator sent, and the members where it arrived. */
public final class Asked {
    public final int shard;
    public final LockCommand command;
    public final long sentNanos;
    public final List<Arrival> arrivals = new ArrayList<>();

    /** The answers that members have sent, each to one copy. */
    final List<LockHistory.Said> answers = new ArrayList<>();

    /** A copy of the command that reached a member. */
    public record Arrival(String owner, long atNanos) {}

    Asked(int shard, LockCommand command, long sentNanos) {
        this.shard = shard;
        this.command = command;
        this.sentNanos = sentNanos;
    }

    /** The lease that the command is about; empty if it is not about one particular lease. */
    Optional<LeaseKey> key() {
        if (command instanceof LockCommand.Acquire acquire) {
            return Optional.of(acquire.request().key());
        }
        return command instanceof LockCommand.OfLease one ? Optional.of(one.key()) : Optional.empty();
    }

    /** Whether a copy reached any member before that time. */
    public boolean reachedAny(long beforeNanos) {
        return arrivals.stream().anyMatch(arrival -> arrival.atNanos() < beforeNanos);
    }

    /**
     * Whether the step that wrote this value may have applied the command: its writer had received a
     * copy, and not yet answered it.
     */
    boolean isUnansweredAt(Stand stand) {
        int open = 0;
        for (Arrival arrival : arrivals) {
            open += arrival.owner().equals(stand.writer()) && arrival.atNanos() <= stand.formedNanos() ? 1 : 0;
        }
        for (LockHistory.Said said : answers) {
            open -= said.owner().equals(stand.writer()) && said.atNanos() < stand.formedNanos() ? 1 : 0;
        }
        return open > 0;
    }

    /** Whether a copy reached that member before that time. */
    public boolean reached(String owner, long beforeNanos) {
        return arrivals.stream().anyMatch(arrival -> arrival.owner().equals(owner) && arrival.atNanos() < beforeNanos);
    }
}
