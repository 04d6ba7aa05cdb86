package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A grant that no client takes up delays the requests behind it for three seconds at most, as long
 * as its owner and the register work. Parked registers commit nothing, so that time does not count.
 */
public final class UnconfirmedCheck implements LockCheck {
    private static final long CONFIRMATION_NANOS = 1_500_000_000;

    @Override
    public Optional<String> violation(LockHistory history) {
        long bound = (long) (LockLimits.CONFIRMATION_TIMEOUT.toNanos() * (1 + history.drift())) + CONFIRMATION_NANOS;
        for (List<Stand> stands : history.stands()) {
            Map<Long, Stand> grants = new HashMap<>();
            for (int i = 1; i < stands.size(); i++) {
                Stand stand = stands.get(i);
                stand.grantedSince(stands.get(i - 1))
                        .forEach(lease -> grants.put(lease.token().value(), stand));
                for (HeldLease lease : stand.endedSince(stands.get(i - 1))) {
                    Stand grant = grants.get(lease.token().value());
                    if (grant != null
                            && grant.epoch() == stand.epoch()
                            && grant.life() == stand.life()
                            && history.answers().of(lease).isEmpty()
                            && history.servedNanos(grant.atNanos(), stand.atNanos()) > bound) {
                        return Optional.of(lease.key() + " token " + lease.token() + " was not taken up from " + grant
                                + " to " + stand);
                    }
                }
            }
        }
        return Optional.empty();
    }
}
