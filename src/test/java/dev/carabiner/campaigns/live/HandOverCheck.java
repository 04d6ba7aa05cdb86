package dev.carabiner.campaigns.live;

import dev.carabiner.Lease;
import dev.carabiner.cluster.TestCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the exclusive leases of Java clients in one process: no two of a lock are held at once,
 * and the tokens of a lock rise. Any thread may call it.
 */
final class HandOverCheck {
    // Guarded by this.
    private final Map<String, Lease> latest = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private int handOvers;

    /** Compares a lease that has just been granted with the one before. */
    synchronized void granted(Lease lease) {
        Lease before = latest.get(lease.lock());
        // The order matters: a lease that is still held afterwards was held at the same moment.
        boolean wasHeld = before != null && before.isHeld();
        if (!lease.isHeld()) {
            return; // Its grant came so late that the next one may have overtaken it.
        }
        latest.put(lease.lock(), lease);
        if (before != null) {
            handOvers++;
            String which = lease.lock() + ", token " + lease.token() + " after " + before.token();
            if (wasHeld) {
                violations.add("two holders: " + which);
            }
            if (lease.token() <= before.token()) {
                violations.add("the token has not risen: " + which);
            }
        }
    }

    /** Waits until so many more leases have been compared. */
    void awaitHandOvers(int more) {
        int wanted = handOvers() + more;
        TestCluster.awaitUntil(more + " hand-overs of a lock", () -> handOvers() >= wanted);
    }

    /** How many leases were compared with one before. */
    synchronized int handOvers() {
        return handOvers;
    }

    synchronized List<String> violations() {
        return List.copyOf(violations);
    }
}
