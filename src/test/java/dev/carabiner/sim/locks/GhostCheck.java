package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.values.LeaseKey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;

/**
 * Finds orphaned leases. A lease whose request was refused, or abandoned by its caller, must not
 * stay in the register for long, whatever copies of the request were still on their way. When
 * members or messages fail, its removal may take any time, but a coordinator must at least have
 * asked for it.
 */
public final class GhostCheck implements LockCheck {
    /**
     * How long a grant lasts that no client takes up, plus one second for the coordinator to undo a
     * grant that it was told of.
     */
    private static final long BOUND_NANOS = 4_000_000_000L;

    /** A member that ends so soon after a call, or after its late grant, may have had no time to undo it. */
    private static final long UNDO_NANOS = 10_000_000_000L;

    /** More than the time between two attempts of a command. */
    private static final long RETRY_NANOS = 2_000_000_000L;

    private final boolean promptly;

    private final boolean oneAtATime;

    /**
     * @param promptly whether members and messages do their work
     * @param oneAtATime whether the window is so small that one command can fill a shard's share
     */
    public GhostCheck(boolean promptly, boolean oneAtATime) {
        this.promptly = promptly;
        this.oneAtATime = oneAtATime;
    }

    @Override
    public Optional<String> violation(LockHistory history) {
        Map<LeaseKey, Long> ended = new LinkedHashMap<>();
        for (Call call : history.calls()) {
            if (call.kind == Call.Kind.ACQUIRE) {
                ended.merge(call.key, endedWithoutGrant(call), Math::max);
            }
        }
        Map<LeaseKey, List<Asked>> commands = history.commandsByKey();
        for (Map.Entry<LeaseKey, Long> end : ended.entrySet()) {
            LeaseKey key = end.getKey();
            if (end.getValue() < Long.MAX_VALUE && (promptly || isForgotten(commands.getOrDefault(key, List.of())))) {
                Optional<Stand> held = standing(history, key, end.getValue());
                if (held.isPresent() && hadTimeToUndo(history, key, held.get())) {
                    return Optional.of(key + " stands in " + held.get() + ", though the last that its caller "
                            + "heard of it was a no, at " + LockHistory.seconds(end.getValue()));
                }
            }
        }
        return Optional.empty();
    }

    private boolean hadTimeToUndo(LockHistory history, LeaseKey key, Stand grant) {
        return history.calls().stream()
                .filter(call -> call.kind == Call.Kind.ACQUIRE && call.key.equals(key))
                .noneMatch(call -> {
                    long dueNanos = Math.max(endedWithoutGrant(call), grant.atNanos());
                    return history.isGone(call.member, dueNanos + UNDO_NANOS)
                            || (oneAtATime
                                    && endedWhileRetrying(history, call.member, grant.shard(), dueNanos + BOUND_NANOS));
                });
    }

    /**
     * Whether a member kept retrying one withdrawal from that time until it ended. With a small
     * window, the other withdrawals of that shard never got their turn (seed 16961).
     */
    private static boolean endedWhileRetrying(LockHistory history, String member, int shard, long sinceNanos) {
        Map<Long, LongSummaryStatistics> sent = new HashMap<>();
        for (Asked asked : history.asked().values()) {
            if (asked.shard == shard
                    && asked.command instanceof LockCommand.Withdraw withdraw
                    && withdraw.origin().coordinator().equals(member)) {
                sent.computeIfAbsent(withdraw.invocation(), first -> new LongSummaryStatistics())
                        .accept(asked.sentNanos);
            }
        }
        return sent.values().stream()
                .anyMatch(nanos -> nanos.getMin() < sinceNanos && history.isGone(member, nanos.getMax() + RETRY_NANOS));
    }

    /**
     * The state in which the lease stands for too long, counted from the end for its caller or from
     * its grant, whichever came later. Nothing can end it while the registers are parked, so that
     * time does not count (seed 9126202).
     */
    private static Optional<Stand> standing(LockHistory history, LeaseKey key, long endNanos) {
        Optional<Stand> grant = Optional.empty();
        long token = 0;
        for (Stand stand : history.stands(key, 0, Long.MAX_VALUE)) {
            Optional<HeldLease> lease = stand.find(key);
            if (lease.isEmpty()) {
                grant = grant.filter(before ->
                        history.servedNanos(Math.max(before.atNanos(), endNanos), stand.atNanos()) > BOUND_NANOS);
                if (grant.isPresent()) {
                    return grant;
                }
            } else if (grant.isEmpty() || lease.get().token().value() != token) {
                grant = Optional.of(stand);
                token = lease.get().token().value();
            }
        }
        return grant;
    }

    /**
     * Whether no coordinator has asked to undo anything. Requests that arrived twice are excused.
     */
    private static boolean isForgotten(List<Asked> commands) {
        return commands.stream()
                .allMatch(asked -> asked.command instanceof LockCommand.Acquire && asked.arrivals.size() <= 1);
    }

    /**
     * When the call ended for its caller without a grant; {@link Long#MAX_VALUE} if it was granted
     * or the outcome is unknown.
     */
    private static long endedWithoutGrant(Call call) {
        if (call.outcome.isPresent()) {
            Outcome outcome = call.outcome.get();
            // EndedCheck covers leases that had ended: after the loss of an owner they may come
            // back for a while.
            return outcome.code().equals(Outcome.OK) || outcome.saysEnded() ? Long.MAX_VALUE : call.answeredNanos;
        }
        return call.abandonedNanos.orElse(Long.MAX_VALUE);
    }
}
