package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.values.LeaseKey;
import java.util.List;

/**
 * What the router knows of a call before it is sent.
 *
 * @param leases those that the call is about. Calls for one lease keep their order
 */
public record Errand(int shard, List<LeaseKey> leases, Kind kind) {
    /** In which line a call waits while the window is full. */
    public enum Kind {
        /** It keeps leases alive. */
        KEEPING,
        /** It ends or changes a lease or a wait. */
        ENDING,
        /** It asks for a lease, or reads. */
        ASKING
    }

    static Errand asking(int shard, LeaseKey lease) {
        return new Errand(shard, List.of(lease), Kind.ASKING);
    }

    public static Errand of(int shard) {
        return new Errand(shard, List.of(), Kind.ASKING);
    }

    public static Errand about(int shard, LeaseKey lease) {
        return new Errand(shard, List.of(lease), Kind.ENDING);
    }

    public static Errand keeping(int shard, List<LeaseKey> leases) {
        return new Errand(shard, leases, Kind.KEEPING);
    }

    boolean urgent() {
        return kind == Kind.KEEPING;
    }

    /** Returns for how many requests the call stands. */
    int size() {
        return Math.max(1, leases.size());
    }

    /** Returns its weight in the window. A renewal in bulk costs a fraction of a call. */
    int places() {
        return 1 + leases.size() / 8;
    }
}
