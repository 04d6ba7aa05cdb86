package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Passes a shard from one owner to the next, so that no lease ends early and no wait loses its
 * place. The former owner commits {@link #handOver} and sends {@link #transfer}; after a crash,
 * both are missing. The new owner commits {@link #claim}, and then calls {@link #begin}.
 */
public final class Ownership {
    private Ownership() {}

    /** One ownership of a shard: the owner, and the epoch that its claim began. */
    public record OwnerEpoch(String owner, long epoch) {}

    /** The members that are to reclaim their waits, and how long a new owner waits for them. */
    public record Reclaims(Set<String> coordinators, Duration period) {}

    /**
     * The state that a claim commits. Its epoch is at least the last token. Tokens rise even when
     * the register is lost, restored or replaced by that of another group. So epochs do too, and a
     * wait that outlives the register stays ahead of later ones.
     *
     * @param found what the register holds; empty if it was never written
     * @param raiseTokens whether tokens start at least at the base for the present time; required where
     *     a register can roll back to an older value
     * @param grace as in {@link #begin}. Without one, a restarted cluster may grant in the second in
     *     which the former one began, so the milliseconds count too
     */
    public static ShardState claim(
            Optional<ShardState> found, String owner, boolean raiseTokens, Duration grace, ClockReading now) {
        FencingToken base =
                grace.isZero() ? FencingToken.atMillisecond(now.wallMillis()) : FencingToken.baseAt(now.wallMillis());
        if (found.isEmpty()) {
            return new ShardState(Math.max(1, base.value()), Optional.of(owner), "", base, Map.of(), Map.of());
        }
        ShardState last = found.get();
        FencingToken token =
                raiseTokens ? last.lastToken().atLeast(last.lastToken().movedTo(base)) : last.lastToken();
        long epoch = Math.max(last.epoch() + 1, token.value());
        // Drop the remaining times with this very commit: the next owner to claim must not use them
        // a second time.
        return new ShardState(epoch, Optional.of(owner), "", token, last.leases(), Map.of());
    }

    /**
     * The soft state that a new owner starts with, at the moment the register has verified
     * its claim.
     *
     * @param found the state that the claim replaced
     * @param transfer the soft state that the former owner sent with exactly that state, if any
     * @param reclaims what to wait for, if the former owner sent nothing
     * @param grace how long a register that {@link #mayBeNew} grants nothing, whichever member owns it.
     *     The base of tokens counts seconds, so a restarted cluster must not grant in the second in
     *     which it stopped
     * @param memory the memory limits that this shard shares with the others of the member
     */
    public static SoftState begin(
            Optional<ShardState> found,
            ShardState claimed,
            Optional<SoftTransfer> transfer,
            Reclaims reclaims,
            Duration grace,
            SoftMemory memory,
            ClockReading now) {
        SoftState soft = new SoftState(claimed.epoch(), memory);
        Map<LeaseKey, Long> remaining = found.map(ShardState::remainingMillis).orElse(Map.of());
        Duration graceLeft = graceLeft(found, transfer, grace);
        for (List<HeldLease> held : claimed.leases().values()) {
            for (HeldLease lease : held) {
                // Never end a lease early: use the time left if the former owner recorded it, else
                // its checkpoint or a full time to live.
                long termMillis = remaining.getOrDefault(lease.key(), lease.termAfterClaimMillis());
                if (!graceLeft.isZero()) {
                    // The holder cannot renew during the grace period, so its term starts after it.
                    termMillis = graceLeft.toMillis() + lease.termMillis();
                }
                LeaseTimer timer = soft.addTimer(lease);
                soft.arm(timer, termMillis, now.nanos(), Checkpoints.AFTER_CLAIM_NANOS);
                // Lets a withdrawal end the lease early if its coordinator never delivered it.
                timer.restoreInvocations(lease.undoableBy());
                timer.recordClaim(now.nanos());
            }
        }
        transfer.ifPresent(moved -> install(soft, moved, now));
        if (!graceLeft.isZero()) {
            soft.startGrace(now.nanos() + graceLeft.toNanos());
        }
        if (transfer.isEmpty()) {
            soft.startReclaimPeriod(
                    reclaims.coordinators(), now.nanos() + reclaims.period().toNanos());
        } else {
            // The handover has brought all waits. Some may fit already, because the former owner's
            // shard may have been full. The end of this empty reclaim period grants to them.
            soft.startReclaimPeriod(Set.of(), now.nanos());
        }
        return soft;
    }

    /** Whether a register may still be in its grace period: its last token is a base until that ends. */
    public static boolean mayBeNew(Optional<ShardState> found) {
        return found.map(state -> state.lastToken().isBase()).orElse(true);
    }

    /**
     * Returns the rest of the grace period. The period belongs to the register, not to its first
     * owner: otherwise the second member to start would end it for all shards that move there. Members
     * share no clock, so the period restarts unless the former owner has sent the remaining time.
     */
    private static Duration graceLeft(Optional<ShardState> found, Optional<SoftTransfer> transfer, Duration grace) {
        if (!mayBeNew(found)) {
            return Duration.ZERO;
        }
        return transfer.map(moved -> Duration.ofMillis(moved.graceMillis())).orElse(grace);
    }

    private static void install(SoftState soft, SoftTransfer moved, ClockReading now) {
        List<SoftTransfer.MovedTombstone> newestFirst = moved.tombstones();
        for (int i = newestFirst.size() - 1; i >= 0; i--) {
            soft.tombstones.add(newestFirst.get(i).toTombstone(now.nanos()));
        }
        for (SoftTransfer.MovedWait wait : moved.waits()) {
            LockCommand.Wait waiting = wait.waiting();
            InvocationId invocation = new InvocationId(wait.coordinator(), waiting.invocation());
            LeaseTimer granted = soft.timers.get(waiting.request().key());
            if (granted != null) {
                granted.unconfirmed = true;
                granted.assignTo(invocation);
                continue;
            }
            long sinceNanos = now.nanos() - waiting.waitedMillis() * 1_000_000;
            soft.waits.add(new Waiter(waiting.request(), waiting.ticket(), sinceNanos, invocation, now.nanos()));
        }
    }

    /**
     * The state that an orderly handover commits: it has no owner, and the time that each lease has
     * left, rounded up.
     */
    public static ShardState handOver(ShardState state, SoftState soft, ClockReading now) {
        Map<LeaseKey, Long> remaining = new LinkedHashMap<>();
        for (List<HeldLease> held : state.leases().values()) {
            for (HeldLease lease : held) {
                LeaseTimer timer = soft.timers.get(lease.key());
                if (timer != null && timer.armed) {
                    long leftNanos = Math.max(0, timer.deadlineNanos - now.nanos());
                    remaining.put(lease.key(), leftNanos / 1_000_000 + 1);
                }
            }
        }
        return new ShardState(
                state.epoch(), Optional.empty(), state.commitId(), state.lastToken(), state.leases(), remaining);
    }

    /**
     * What to send to the successor once the handover is committed. Grants from the queue that no
     * coordinator has confirmed yet are sent as the waits that they were; the successor finds their
     * leases in the register. Tries are not included: their coordinators retry them.
     */
    public static SoftTransfer transfer(ShardState state, SoftState soft, ClockReading now) {
        List<SoftTransfer.MovedWait> waits = new ArrayList<>();
        soft.waits.forEach(waiter -> waits.add(new SoftTransfer.MovedWait(
                new LockCommand.Wait(
                        waiter.invocation.number(),
                        waiter.request,
                        waiter.ticket,
                        (now.nanos() - waiter.sinceNanos) / 1_000_000),
                waiter.invocation.coordinator())));
        for (List<HeldLease> held : state.leases().values()) {
            for (HeldLease lease : held) {
                LeaseTimer timer = soft.timers.get(lease.key());
                if (timer != null && timer.unconfirmed) {
                    timer.undoableBy.forEach(by -> waits.add(new SoftTransfer.MovedWait(
                            new LockCommand.Wait(by.number(), lease.request(), Ticket.GRANTED, 0), by.coordinator())));
                }
            }
        }
        List<SoftTransfer.MovedTombstone> ended = new ArrayList<>();
        soft.tombstones.all().forEach(end -> ended.add(SoftTransfer.MovedTombstone.of(end, now.nanos())));
        Collections.reverse(ended);
        return new SoftTransfer(waits, ended, soft.graceMillis(now.nanos()));
    }
}
