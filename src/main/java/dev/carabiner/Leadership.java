package dev.carabiner;

import io.vertx.core.Future;

/**
 * One term as leader: the election that was won, and the lease behind it, which is
 * renewed automatically.
 *
 * @param election the name of the election
 */
public record Leadership(String election, Lease lease) {
    /**
     * The number of this term, higher than that of every leader before. The leader should send it
     * along with everything that it writes to other systems. They can then refuse the writes of a
     * leader that has lost its lease and does not know it yet.
     */
    public long term() {
        return lease.token();
    }

    /** Completes when the leadership ends without {@link #resign}, as {@link Lease#lost} does. */
    public Future<Lease.Loss> lost() {
        return lease.lost();
    }

    /**
     * Steps down. Completes when the next leader can be elected; fails as
     * {@link Lease#release} does.
     */
    public Future<Void> resign() {
        return lease.release();
    }
}
