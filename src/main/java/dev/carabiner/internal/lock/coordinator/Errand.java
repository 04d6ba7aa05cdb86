package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.lock.rules.LeaseKey;
import java.util.List;

/**
 * What the router knows of a call before it is sent.
 *
 * @param leases those that the call keeps or ends. Calls for one lease keep their order
 * @param urgent whether the call keeps leases alive, and so passes the others
 */
public record Errand(int shard, List<LeaseKey> leases, boolean urgent) {
    public static Errand of(int shard) {
        return new Errand(shard, List.of(), false);
    }

    public static Errand about(int shard, LeaseKey lease) {
        return new Errand(shard, List.of(lease), false);
    }

    public static Errand keeping(int shard, List<LeaseKey> leases) {
        return new Errand(shard, leases, true);
    }

    /** Returns for how many requests the call stands. */
    int size() {
        return Math.max(1, leases.size());
    }

    /** Returns its weight in the window. A renewal in bulk costs a fraction of a call. */
    int places() {
        return 1 + leases.size() / 4;
    }
}
