package dev.carabiner.sim.locks;

import static dev.carabiner.sim.locks.HolderLife.NEVER;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The leases that operators have broken. A break explains only the end that its own step has
 * committed. If that commit is lost with a majority, the lease comes back, and has all its
 * guarantees again.
 */
final class Breaks {
    private final Map<GrantId, List<Break>> byGrant = new HashMap<>();

    /**
     * @param end the first value without the lease
     * @param backNanos when an owner next answered for the lease, to a request that was sent after
     *     the break
     */
    private record Break(Stand end, long backNanos) {}

    private Breaks() {}

    static Breaks of(LockHistory history) {
        Breaks breaks = new Breaks();
        for (Asked asked : history.asked().values()) {
            if (asked.command instanceof LockCommand.Break command) {
                breaks.addEnds(history, asked, command);
            }
        }
        return breaks;
    }

    private void addEnds(LockHistory history, Asked asked, LockCommand.Break command) {
        List<Stand> stands = history.stands().get(asked.shard);
        for (int i = 1; i < stands.size(); i++) {
            Stand end = stands.get(i);
            if (!asked.isUnansweredAt(end)) {
                continue;
            }
            for (HeldLease lease : stands.get(i - 1).held(command.lock())) {
                if (command.tokens().contains(lease.token()) && end.same(lease).isEmpty()) {
                    byGrant.computeIfAbsent(lease.id(), first -> new ArrayList<>())
                            .add(new Break(end, backNanos(history, lease, end)));
                }
            }
        }
    }

    private static long backNanos(LockHistory history, HeldLease lease, Stand end) {
        return history.answers().of(lease).stream()
                .filter(told -> told.asked().sentNanos > end.atNanos())
                .mapToLong(told -> told.said().atNanos())
                .reduce(NEVER, Math::min);
    }

    /** Whether a break has removed the lease with exactly this value. */
    boolean hasEnded(HeldLease lease, Stand end) {
        return of(lease.key(), lease.token().value()).stream()
                .anyMatch(one -> one.end().equals(end));
    }

    /** Whether this grant was broken by then, and no owner had answered for it again. */
    boolean isBrokenAt(LeaseKey key, long token, long nanos) {
        return of(key, token).stream().anyMatch(one -> one.end().formedNanos() <= nanos && nanos < one.backNanos());
    }

    /** These holds without the times at which their leases were broken. Holders hear of that later. */
    List<Hold> cutFrom(List<Hold> holds) {
        List<Hold> sound = new ArrayList<>();
        for (Hold hold : holds) {
            List<Hold> parts = List.of(hold);
            for (Break one : of(hold.request.key(), hold.token)) {
                parts = parts.stream()
                        .flatMap(part -> part.without(one.end().formedNanos(), one.backNanos()))
                        .toList();
            }
            sound.addAll(parts);
        }
        return sound;
    }

    private List<Break> of(LeaseKey key, long token) {
        return byGrant.getOrDefault(new GrantId(key, new FencingToken(token)), List.of());
    }
}
