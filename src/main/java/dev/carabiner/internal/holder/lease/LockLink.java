package dev.carabiner.internal.holder.lease;

import dev.carabiner.Leader;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.protocol.NamesPage;
import dev.carabiner.internal.protocol.RenewalTimeout;
import dev.carabiner.internal.protocol.RenewedAll;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The link from a holder to a coordinator: in this process, or at the other end of a socket. Used
 * on the holder's context.
 *
 * <p>Each call completes, on any thread, within its own wait and some seconds more. It fails with
 * an {@link dev.carabiner.OperationFailure}. {@code unavailable} means that the outcome is unknown,
 * and that the holder may retry with the same lease id.
 */
public interface LockLink {
    /**
     * The field in a failure's details that marks a retry: an earlier attempt may have had effect.
     */
    String REPEATED = "repeated";

    /** The subject to put into requests; empty where the member determines it. */
    String subject();

    /** Acquires a lease. A link may leave out the leases that the caller is holding meanwhile. */
    Future<Grant> acquire(LeaseRequest request, long waitMillis, List<LockOptions.Held> holding);

    default Future<Grant> acquire(LeaseRequest request, long waitMillis) {
        return acquire(request, waitMillis, List.of());
    }

    /**
     * Returns the time to live, in milliseconds.
     *
     * @param timeout how long to wait for the owner, if the member knows a {@link RenewalTimeout}
     */
    Future<Long> renew(LeaseKey key, FencingToken token, Duration timeout);

    default Future<Long> renew(LeaseKey key, FencingToken token) {
        return renew(key, token, RenewalTimeout.DEFAULT);
    }

    /** Returns how many bytes the leases of one {@link #renewAll} may take now; 0 if the member does not offer it. */
    int bulkBytes();

    /** Whether a socket has ended, and {@link #bulkBytes} of the next one is not known yet. */
    default boolean isReconnecting() {
        return false;
    }

    Future<RenewedAll> renewAll(List<GrantId> grants, Duration timeout);

    /**
     * Renews a lease with another time to live, which later renewals use too. Returns that time.
     */
    Future<Long> renewFor(LeaseKey key, FencingToken token, long ttlMillis);

    Future<Void> release(LeaseKey key, FencingToken token);

    /** Releases a lease with a minimum hold. */
    Future<Void> releaseAfter(LeaseKey key, FencingToken token, long afterMillis);

    /**
     * Checks whether the service would accept this minimum hold, and changes nothing.
     *
     * @param unused a lock that the caller may take, with a lease id that it never uses
     * @return fails with {@code bad_request} if the hold is known to be too long
     */
    Future<Void> checkHold(LeaseKey unused, long millis);

    /** Makes an exclusive lease a shared one. */
    Future<Void> downgrade(LeaseKey key, FencingToken token);

    /** Ends the wait or the lease with this key, whichever there is. */
    Future<Void> cancel(LeaseKey key);

    /** Reads the holders of a lock, in the order of their tokens. */
    Future<List<Leader>> holders(String lock);

    /** The same, and subscribes to the changes of the lock. */
    Future<List<Leader>> watch(String lock);

    void unwatch(String lock);

    /** Reads one page of the names of the locks that are held or waited for. */
    Future<NamesPage> names(String prefix, String after);

    /** Returns the current outage; empty while there is a connection, and always in a member. */
    default Optional<Outage> outage() {
        return Optional.empty();
    }

    /**
     * Returns when the service last granted, refused, renewed or ended a lease for this client or
     * link. Before that, it is when the link became usable, and empty while it is still starting.
     */
    OptionalLong servedNanos();

    /** Sets the only listener. Called once, before any other method. */
    void listen(Listener listener);

    /** Receives the events of the service, on the holder's context. */
    interface Listener {
        /** A lease has ended. {@code reason} is that of the operator who broke it, or empty. */
        void lost(String leaseId, long token, Lease.Loss how, String reason);

        /** Requests go to another cluster from now on, which has none of the leases. */
        default void allLost() {}

        default void changed(String lock) {}

        /** An {@link Outage} has begun. */
        default void disconnected() {}

        /**
         * Requests go over another connection now. The service reports a lost lease only over the
         * connection that acquired or renewed it last.
         */
        default void reconnected() {}
    }
}
