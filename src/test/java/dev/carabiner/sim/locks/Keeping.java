package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The time in which a released lease keeps its lock, within one life of its register.
 *
 * @param lease as it first stood there
 * @param before the value before the first of {@code stands}
 * @param stands the values in which it is kept, oldest first
 * @param end the first value in which it is not; empty if the register was lost before
 */
record Keeping(HeldLease lease, Stand before, List<Stand> stands, Optional<Stand> end) {
    static List<Keeping> all(LockHistory history) {
        List<Keeping> all = new ArrayList<>();
        for (List<Stand> stands : history.stands()) {
            for (int i = 1; i < stands.size(); i++) {
                for (HeldLease lease : stands.get(i).all()) {
                    if (lease.isInMinimumHold() && !keeps(stands.get(i - 1), lease)) {
                        all.add(from(stands, i, lease));
                    }
                }
            }
        }
        return all;
    }

    private static Keeping from(List<Stand> stands, int first, HeldLease lease) {
        int last = first;
        while (last < stands.size() && keeps(stands.get(last), lease)) {
            last++;
        }
        Optional<Stand> end = last < stands.size() ? Optional.of(stands.get(last)) : Optional.empty();
        return new Keeping(
                lease,
                stands.get(first - 1),
                stands.subList(first, last),
                end.filter(stand -> stand.life() == stands.get(first).life()));
    }

    private static boolean keeps(Stand stand, HeldLease lease) {
        return stand.same(lease).filter(HeldLease::isInMinimumHold).isPresent();
    }

    Stand first() {
        return stands.get(0);
    }

    Stand last() {
        return stands.get(stands.size() - 1);
    }

    /** Whether it began in an earlier life of the register, from which a survivor has brought it. */
    boolean isInherited() {
        return before.state().isEmpty();
    }

    /** The time that one of its values has written down. */
    long millisIn(Stand stand) {
        return stand.same(lease).orElseThrow().minimumHoldMillis();
    }

    @Override
    public String toString() {
        return lease.key() + " token " + lease.token() + ", kept for " + lease.minimumHoldMillis() + " ms from "
                + first() + ",";
    }
}
