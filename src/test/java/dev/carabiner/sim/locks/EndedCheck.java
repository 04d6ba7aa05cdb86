package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.values.LeaseKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A lease that was reported as ended is not granted again while its tombstone lasts, as long as the
 * shard keeps its owner or is handed over in order.
 */
public final class EndedCheck implements LockCheck {
    @Override
    public Optional<String> violation(LockHistory history) {
        Map<LeaseKey, Call> ended = new HashMap<>();
        for (Call call : history.calls()) {
            if (saysEnded(call)) {
                ended.merge(call.key, call, (one, two) -> one.answeredNanos <= two.answeredNanos ? one : two);
            }
        }
        givenUp(history).forEach(ended::putIfAbsent);
        Optional<String> untrue = endedWithoutCause(history);
        if (untrue.isPresent()) {
            return untrue;
        }
        // The owner's clock may be fast.
        long remembered = (long) (LockLimits.TOMBSTONE_LIFETIME.toNanos() * (1 - history.drift()));
        for (List<Stand> stands : history.stands()) {
            long disorderNanos = 0;
            for (int i = 1; i < stands.size(); i++) {
                Stand stand = stands.get(i);
                Stand before = stands.get(i - 1);
                if (stand.epoch() != before.epoch() && !history.remembersAll(before, stand)) {
                    disorderNanos = stand.atNanos();
                }
                for (HeldLease lease : stand.grantedSince(before)) {
                    Call end = ended.get(lease.key());
                    // The tombstone dates from the sending of the call at the earliest.
                    if (end != null
                            && end.answeredNanos < stand.formedNanos()
                            && end.sentNanos + remembered > stand.atNanos()
                            && disorderNanos < end.sentNanos) {
                        return Optional.of(lease.key() + " is granted again in " + stand + " after " + end + " ("
                                + end.outcome.orElseThrow() + ") at " + LockHistory.seconds(end.answeredNanos));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Finds a request that was reported as ended although no call ended it and no client ever held
     * its lease. A grant from the queue that lapses does not end the wait.
     */
    private static Optional<String> endedWithoutCause(LockHistory history) {
        Set<LeaseKey> endable = new HashSet<>();
        for (Call call : history.calls()) {
            if (call.kind != Call.Kind.ACQUIRE) {
                endable.add(call.key);
            }
        }
        GrantAnswers answers = history.answers();
        for (List<Stand> stands : history.stands()) {
            for (int i = 1; i < stands.size(); i++) {
                Stand before = stands.get(i - 1);
                Stand stand = stands.get(i);
                // After the loss of its owner, an unconfirmed grant lives on as any lease.
                boolean forgotten = stand.epoch() != before.epoch() && !history.isOrderly(before, stand);
                for (HeldLease lease : before.all()) {
                    if (forgotten
                            || !answers.of(lease).isEmpty()
                            || history.breaks().hasEnded(lease, stand)) {
                        endable.add(lease.key());
                    }
                }
            }
        }
        return history.calls().stream()
                .filter(call -> call.kind == Call.Kind.ACQUIRE
                        && call.outcome.filter(Outcome::saysEnded).isPresent()
                        && !endable.contains(call.key))
                .map(call -> call + ": " + call.outcome.orElseThrow() + ", without a cause")
                .findFirst();
    }

    /**
     * Requests whose last answer was a time-out: they hold nothing, and the client has not
     * asked again.
     */
    private static Map<LeaseKey, Call> givenUp(LockHistory history) {
        Map<LeaseKey, Call> last = new HashMap<>();
        Set<LeaseKey> open = new HashSet<>();
        for (Call call : history.calls()) {
            if (call.kind == Call.Kind.ACQUIRE) {
                if (call.outcome.filter(end -> end.code().equals("timeout")).isEmpty()) {
                    open.add(call.key);
                }
                last.merge(call.key, call, (one, two) -> one.answeredNanos >= two.answeredNanos ? one : two);
            }
        }
        last.keySet().removeAll(open);
        return last;
    }

    /**
     * Whether the call reports an end for good. A wait that a coordinator gave up does not count,
     * because its client may come back.
     */
    private static boolean saysEnded(Call call) {
        if (call.outcome.isEmpty()) {
            return false;
        }
        Outcome outcome = call.outcome.get();
        if (call.kind == Call.Kind.BREAK) {
            return false; // Its key names no lease; those that it ended are named by token.
        }
        boolean byHolder = call.kind == Call.Kind.RELEASE || call.kind == Call.Kind.CANCEL;
        return byHolder
                ? outcome.code().equals(Outcome.OK)
                : (call.kind == Call.Kind.RENEW || call.kind == Call.Kind.DOWNGRADE) && outcome.saysEnded();
    }
}
