package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A lease that nobody renews ends, and so does a minimum hold. Time between two steps of one owner
 * counts against it. A change of owner gives none of that back if it is orderly, and else no more than the
 * documented bound.
 */
public final class OverdueCheck implements LockCheck {
    private static final long ROUNDING_MILLIS = 20;

    @Override
    public Optional<String> violation(LockHistory history) {
        Map<LeaseKey, NavigableSet<Long>> spoken = spokenFor(history);
        for (List<Stand> stands : history.stands()) {
            Map<GrantId, Long> spentNanos = new HashMap<>();
            for (int i = 2; i < stands.size(); i++) {
                Stand before = stands.get(i - 1);
                Stand stand = stands.get(i);
                Stand earlier = stands.get(i - 2);
                for (HeldLease lease : stand.all()) {
                    long spent = spentNanos.getOrDefault(lease.id(), 0L);
                    boolean extended = !lease.isInMinimumHold() && isBetween(spoken.get(lease.key()), before, stand);
                    if (extended
                            || !hasSameTerm(earlier, lease)
                            || !hasSameTerm(before, lease)
                            || earlier.isNew()
                            || before.isNew()) {
                        spent = 0;
                    } else if (stand.epoch() != before.epoch() && isOwned(before)) {
                        spent = Math.max(0, spent - (long) (boundMillis(lease) * 1e6 * (1 + history.drift())));
                    } else if (isStep(earlier, before) && isStep(before, stand)) {
                        spent += stand.formedNanos() - before.formedNanos();
                        long most = (lease.isInMinimumHold() ? lease.minimumHoldMillis() : lease.ttlMillis())
                                + ROUNDING_MILLIS;
                        if (spent * (1 - history.drift()) > most * 1e6) {
                            return Optional.of(lease + " has run for " + LockHistory.seconds(spent) + " in " + stand);
                        }
                    }
                    spentNanos.put(lease.id(), spent);
                }
            }
        }
        return Optional.empty();
    }

    private static long boundMillis(HeldLease lease) {
        return lease.isInMinimumHold()
                ? Math.max(1_000, Math.min(30_000, lease.minimumHoldMillis() / 20))
                : Math.max(10_000, Math.min(30_000, lease.ttlMillis() / 2));
    }

    private static boolean hasSameTerm(Stand stand, HeldLease lease) {
        return stand.same(lease)
                .filter(there -> there.minimumHoldMillis() == lease.minimumHoldMillis())
                .isPresent();
    }

    private static boolean isOwned(Stand stand) {
        return stand.state().flatMap(ShardState::owner).isPresent();
    }

    private static boolean isStep(Stand before, Stand stand) {
        return stand.epoch() == before.epoch() && isOwned(stand) && !stand.isRaised();
    }

    private static boolean isBetween(@Nullable NavigableSet<Long> times, Stand before, Stand stand) {
        Long first = times == null ? null : times.ceiling(before.formedNanos());
        return first != null && first <= stand.atNanos();
    }

    /** When a request for each lease reached an owner, or was answered. */
    private static Map<LeaseKey, NavigableSet<Long>> spokenFor(LockHistory history) {
        Map<LeaseKey, NavigableSet<Long>> times = new HashMap<>();
        history.commandsByKey()
                .forEach((key, commands) -> times.put(
                        key,
                        commands.stream()
                                .flatMap(asked -> asked.arrivals.stream())
                                .map(Asked.Arrival::atNanos)
                                .collect(Collectors.toCollection(TreeSet::new))));
        history.said()
                .forEach(said -> Optional.ofNullable(history.asked().get(said.to()))
                        .flatMap(Asked::key)
                        .map(times::get)
                        .ifPresent(all -> all.add(said.atNanos())));
        return times;
    }
}
