package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Refusal;
import dev.carabiner.internal.values.LeaseKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The bounded queue of commands for the next batch of a shard. It follows the ordering rule (see
 * the page Architecture). It drops attempts below the watermark, and keeps only the newest copy of
 * the waits and reclaims that coordinators resend while the shard cannot commit.
 */
final class LaneInbox {
    static final int COMMAND_LIMIT = 20_000;

    /** The commands allowed when the memory is full, so that a stuck shard cannot stop others. */
    private static final int RESERVED_COMMANDS = 4;

    /** The number of waits in a reclaim that cost as much work as one command. */
    private static final int WAITS_PER_COMMAND = 4;

    /** The age by which the coordinator has given up on a command other than a wait, or has repeated it. */
    private static final Duration STALE_TIMEOUT = Duration.ofSeconds(4);

    /** How many releases the first batch of a new owner takes, and how many acquires or reads. */
    private static final int FIRST_BATCH_LIMIT = 4;

    private final Watermarks watermarks;
    private final InboxMemory memory;
    private final LongSupplier clock;
    private final Predicate<String> mayBeDraining;

    // Owned by the coordination context.
    private final ArrayDeque<Slot> slots = new ArrayDeque<>();
    private final Map<RetryKey, Slot> byRetryKey = new HashMap<>();
    private int weight;
    private int reclaims;
    private long sweptNanos;
    /** What {@link #FIRST_BATCH_LIMIT} has grown to; empty once the slow start is over. */
    private OptionalInt slowStart = OptionalInt.empty();

    /** Identifies a command and the later copies that can replace it. */
    private sealed interface RetryKey {}

    private record SameWait(String coordinator, long invocation) implements RetryKey {}

    private record SamePart(String coordinator, int index) implements RetryKey {}

    /** A place in the order of arrival. */
    private static final class Slot {
        LockCommand command;
        int bytes;
        boolean seenBySweep;
        final Optional<RetryKey> retryKey;

        Slot(LockCommand command) {
            this.command = command;
            this.bytes = InboxMemory.bytesOf(command);
            this.retryKey = retryKeyOf(command);
        }
    }

    LaneInbox(Watermarks watermarks, InboxMemory memory, LongSupplier clock, Predicate<String> mayBeDraining) {
        this.mayBeDraining = mayBeDraining;
        this.clock = clock;
        this.sweptNanos = clock.getAsLong();
        this.watermarks = watermarks;
        this.memory = memory;
    }

    /**
     * Queues a command, or returns the refusal. A command below its coordinator's watermark is a
     * late copy, and is dropped without a reply.
     */
    Optional<LockReply> offer(LockCommand command) {
        if (watermarks.isClosed(command.origin()) || isRepeatedEnding(command)) {
            return Optional.empty();
        }
        while (!slots.isEmpty() && isClosed(slots.element().command)) {
            forget(slots.remove());
        }
        if (memory.bytes > memory.limitBytes / 8 || slots.size() > COMMAND_LIMIT / 4) {
            sweep();
        }
        Slot slot = new Slot(command);
        Slot earlier = slot.retryKey.map(byRetryKey::get).orElse(null);
        if (earlier != null && replaces(command, earlier.command)) {
            count(earlier, -1);
            earlier.command = command;
            earlier.bytes = slot.bytes;
            count(earlier, 1);
        } else if (slots.size() >= COMMAND_LIMIT) {
            return refusal("requests waiting for this shard", slots.size(), COMMAND_LIMIT);
        } else if (slots.size() >= RESERVED_COMMANDS && !memory.hasRoomFor(command)) {
            return refusal("bytes of requests waiting at the owner", memory.bytes, memory.limitBytes / 4 * 3);
        } else {
            slots.add(register(slot));
        }
        return Optional.empty();
    }

    private boolean replaces(LockCommand command, LockCommand earlier) {
        // A draining member sends its callers away, so its later reclaims lack their waits. If such
        // a reclaim replaced an earlier one, those waits would lose their places in the queue.
        return earlier.origin().number() < command.origin().number()
                && !(command instanceof LockCommand.Reclaim
                        && mayBeDraining.test(command.origin().coordinator()));
    }

    /**
     * Whether this is another copy of one attempt to release or break. Once the tombstone is gone,
     * the copy would get a different reply, which might reach the coordinator before the true one.
     */
    private boolean isRepeatedEnding(LockCommand command) {
        boolean ends = command instanceof LockCommand.Release
                || command instanceof LockCommand.ReleaseAfter
                || command instanceof LockCommand.Break;
        return ends && !watermarks.arrivesFirst(command.origin());
    }

    /**
     * Drops the stale commands of an outage, as if the network had lost them. Otherwise new
     * renewals would queue behind them. The watermark cannot do this, because a long wait holds it
     * back.
     */
    private void sweep() {
        if (clock.getAsLong() - sweptNanos < STALE_TIMEOUT.toNanos()) {
            return;
        }
        sweptNanos = clock.getAsLong();
        for (int left = slots.size(); left > 0; left--) {
            Slot slot = slots.remove();
            boolean lasts = slot.command instanceof LockCommand.Reclaim
                    || slot.command instanceof LockCommand.Forget
                    || (slot.command instanceof LockCommand.Acquire acquire && acquire.mayWait());
            if (slot.seenBySweep && !lasts) {
                forget(slot);
            } else {
                slot.seenBySweep = true;
                slots.add(slot);
            }
        }
    }

    private static Optional<LockReply> refusal(String handover, long found, long limit) {
        String message = handover + ": " + found + " (expected: below " + limit + ")";
        return Optional.of(new LockReply.Refused(Refusal.UNAVAILABLE, message, Optional.empty()));
    }

    private static Optional<RetryKey> retryKeyOf(LockCommand command) {
        String coordinator = command.origin().coordinator();
        if (command instanceof LockCommand.Reclaim reclaim) {
            return Optional.of(new SamePart(coordinator, reclaim.part().index()));
        }
        // Only an acquire that has waited a while can be a timed retry; others skip the table.
        return command instanceof LockCommand.Acquire acquire && acquire.mayWait() && acquire.waitedMillis() >= 1_000
                ? Optional.of(new SameWait(coordinator, acquire.invocation()))
                : Optional.empty();
    }

    /** Takes back the commands of a batch, ahead of those that have arrived since. */
    void putBack(List<LockCommand> batch) {
        for (int i = batch.size() - 1; i >= 0; i--) {
            slots.addFirst(register(new Slot(batch.get(i))));
        }
    }

    int size() {
        return slots.size();
    }

    int reclaims() {
        return reclaims;
    }

    boolean isEmpty() {
        return slots.isEmpty();
    }

    /**
     * Keeps batches small until the inbox is empty. Renewals have waited through the failover, and
     * a reply waits for its whole batch. The size doubles after each batch with few renewals.
     */
    void startSlowly() {
        slowStart = OptionalInt.of(FIRST_BATCH_LIMIT);
    }

    /**
     * Removes the next batch, in the order of arrival. If not all commands fit, the commands other
     * than renewals and releases get half of the batch.
     */
    List<LockCommand> next(int limit) {
        List<LockCommand> batch = new ArrayList<>();
        ArrayDeque<Slot> passed = new ArrayDeque<>();
        Set<LeaseKey> passedKeys = new HashSet<>();
        int room = limit;
        int roomOfReleases = slowStart.orElse(limit);
        int roomOfOthers = slowStart.orElse(weight <= limit ? limit : Math.max(1, limit / 2));
        while (!slots.isEmpty() && room > 0) {
            Slot slot = slots.remove();
            LockCommand command = slot.command;
            boolean isRelease = command instanceof LockCommand.RenewalOrRelease && !goesFirst(command);
            boolean fits =
                    goesFirst(command) || (isRelease ? roomOfReleases > 0 : roomOfOthers > 0 && passed.isEmpty());
            if (isClosed(command)) {
                forget(slot);
            } else if (fits && (passed.isEmpty() || Collections.disjoint(passedKeys, keysOf(command)))) {
                forget(slot);
                batch.add(command);
                room -= weightOf(command);
                roomOfReleases -= isRelease ? 1 : 0;
                roomOfOthers -= isRelease || goesFirst(command) ? 0 : weightOf(command);
            } else {
                passed.push(slot);
                passedKeys.addAll(keysOf(command));
            }
        }
        passed.forEach(slots::addFirst);
        slowStart.ifPresent(size -> {
            long renewals =
                    batch.stream().filter(LockCommand.Renewal.class::isInstance).count();
            int grown = renewals > size ? size + 1 : 2 * size;
            slowStart = slots.isEmpty() || grown >= limit ? OptionalInt.empty() : OptionalInt.of(grown);
        });
        return batch;
    }

    private boolean goesFirst(LockCommand command) {
        // Reclaims go first in a slow start. Until a new owner has them, each acquire has to queue,
        // and its grant needs a confirmation.
        return command instanceof LockCommand.Renewal
                || (command instanceof LockCommand.Reclaim && slowStart.isPresent());
    }

    /** A reclaim needs no order: a command that ends one of its waits leaves a tombstone. */
    private static List<LeaseKey> keysOf(LockCommand command) {
        if (command instanceof LockCommand.Acquire acquire) {
            return List.of(acquire.request().key());
        }
        return command instanceof LockCommand.RenewalOrRelease renewalOrRelease ? renewalOrRelease.leases() : List.of();
    }

    private boolean isClosed(LockCommand command) {
        // A reclaim expects no reply, so the watermark may pass its number while it waits here.
        // It was in time when it arrived, and that is enough.
        return !(command instanceof LockCommand.Reclaim) && watermarks.isClosed(command.origin());
    }

    /** Empties the inbox, and returns the attempts that its commands came from. */
    List<AttemptId> drain() {
        List<AttemptId> origins =
                slots.stream().map(slot -> slot.command.origin()).toList();
        slots.forEach(this::forget);
        slots.clear();
        return origins;
    }

    private Slot register(Slot slot) {
        slot.retryKey.ifPresent(same -> byRetryKey.putIfAbsent(same, slot));
        count(slot, 1);
        return slot;
    }

    private void forget(Slot slot) {
        slot.retryKey.ifPresent(same -> byRetryKey.remove(same, slot));
        count(slot, -1);
    }

    private void count(Slot slot, int sign) {
        memory.bytes += (long) sign * slot.bytes;
        weight += sign * weightOf(slot.command);
        reclaims += slot.command instanceof LockCommand.Reclaim ? sign : 0;
    }

    private static int weightOf(LockCommand command) {
        if (command instanceof LockCommand.RenewAll all) {
            return all.grants().size();
        }
        return command instanceof LockCommand.Reclaim reclaim
                ? 1 + reclaim.waits().size() / WAITS_PER_COMMAND
                : 1;
    }
}
