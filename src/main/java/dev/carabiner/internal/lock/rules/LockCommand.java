package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockName;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A command to a shard. The rules define what each command does in every state. */
public sealed interface LockCommand {
    /** The attempt that sent the command. */
    AttemptId origin();

    /**
     * A command that extends, downgrades or ends leases. The ordering rule lets it pass acquires
     * (see the page Architecture).
     */
    sealed interface RenewalOrRelease extends LockCommand {
        List<LeaseKey> leases();
    }

    /** Extends leases, which end if it is late. */
    sealed interface Renewal extends RenewalOrRelease {}

    /** A renewal or release that concerns a single lease. */
    sealed interface OfLease extends RenewalOrRelease {
        LeaseKey key();

        @Override
        default List<LeaseKey> leases() {
            return List.of(key());
        }
    }

    /**
     * Requests a lease, in a first attempt or a retry.
     *
     * @param invocation the number of the caller's invocation at the coordinator; all attempts of
     *     one invocation share it
     * @param mayWait whether to queue the request if it cannot be granted now
     * @param ticket the place in the queue that an earlier attempt was given
     * @param waitedMillis how long the caller has waited already
     */
    record Acquire(
            AttemptId origin,
            long invocation,
            LeaseRequest request,
            boolean mayWait,
            Optional<Ticket> ticket,
            long waitedMillis)
            implements LockCommand {
        InvocationId invocationId() {
            return new InvocationId(origin.coordinator(), invocation);
        }
    }

    /**
     * Extends a lease, counted from now. A renewal that asks for less time than is left does not
     * shorten the lease.
     *
     * @param token the grant to renew; empty for the newest of that lease id
     * @param ttlMillis the new time to live; empty to keep the last one
     */
    record Renew(
            AttemptId origin, LeaseKey key, Optional<FencingToken> token, OptionalLong ttlMillis, Principal principal)
            implements OfLease, Renewal {}

    /** Renews several leases of the shard, each as {@link Renew} would. */
    record RenewAll(AttemptId origin, List<GrantId> grants, Principal principal) implements Renewal {
        public RenewAll {
            grants = List.copyOf(grants);
        }

        /** Returns the renewals that this command combines. */
        public List<Renew> each() {
            return grants.stream()
                    .map(grant ->
                            new Renew(origin, grant.key(), Optional.of(grant.token()), OptionalLong.empty(), principal))
                    .toList();
        }

        @Override
        public List<LeaseKey> leases() {
            return grants.stream().map(GrantId::key).toList();
        }
    }

    /**
     * Accepts a grant from the queue on behalf of the coordinator. The lease gets its full time to
     * live, and the coordinator delivers it when the reply, {@code Renewed}, arrives. This is not a
     * renewal by the holder, which does not know of the grant yet.
     *
     * @param token {@link FencingToken#NONE} for the grant of this invocation, if there is one by
     *     now. A coordinator sends such a confirm right after a release, so that one commit hands
     *     the lock over
     */
    record Confirm(AttemptId origin, long invocation, LeaseKey key, FencingToken token) implements OfLease, Renewal {
        InvocationId invocationId() {
            return new InvocationId(origin.coordinator(), invocation);
        }
    }

    /**
     * Ends a lease at its holder's request.
     *
     * @param token the grant to end; empty for the newest of that lease id
     */
    record Release(AttemptId origin, LeaseKey key, Optional<FencingToken> token, Principal principal)
            implements OfLease {}

    /**
     * Releases a lease with a minimum hold, during which it still blocks its lock.
     *
     * @param token the grant to release; empty for the newest of that lease id
     * @param afterMillis the minimum hold; at least 1
     */
    record ReleaseAfter(
            AttemptId origin, LeaseKey key, Optional<FencingToken> token, long afterMillis, Principal principal)
            implements OfLease {
        public ReleaseAfter {
            if (afterMillis < 1) {
                throw new IllegalArgumentException("after: " + afterMillis + " ms (expected: at least 1)");
            }
        }
    }

    /**
     * Turns an exclusive lease into a shared one, with the same token and deadline.
     *
     * @param token the grant to change; empty for the newest of that lease id
     */
    record Downgrade(AttemptId origin, LeaseKey key, Optional<FencingToken> token, Principal principal)
            implements OfLease {}

    /**
     * Ends a lease because its client has closed the socket that the lease was bound to.
     *
     * @param lastAttempt the coordinator's newest attempt when the socket was closed; later
     *     attempts belong to other sockets
     */
    record Close(AttemptId origin, LeaseKey key, FencingToken token, long lastAttempt) implements OfLease {}

    /**
     * Ends a wait, and the lease that it may have become, at the holder's request.
     *
     * @param token the grant to end, and no other; empty for any try, wait or lease with that lease
     *     id
     */
    record Cancel(AttemptId origin, LeaseKey key, Optional<FencingToken> token, Principal principal)
            implements OfLease {}

    /**
     * Undoes an invocation that its coordinator has not delivered and never will. This ends its
     * wait or its grant, but nothing that another invocation has reclaimed or renewed since. The
     * reply is {@code Cancelled}.
     */
    record Withdraw(AttemptId origin, long invocation, LeaseKey key) implements OfLease {
        InvocationId invocationId() {
            return new InvocationId(origin.coordinator(), invocation);
        }
    }

    /**
     * Ends leases of a lock against the will of their holders.
     *
     * @param tokens the grants to end; a retry of this command does not touch later holders
     */
    record Break(AttemptId origin, LockName lock, List<FencingToken> tokens, String reason) implements LockCommand {
        public Break {
            tokens = List.copyOf(tokens);
        }
    }

    /** Reads the state of a lock. */
    record Get(AttemptId origin, LockName lock) implements LockCommand {}

    /** Checks whether a token is current, on behalf of a resource that the lock guards. */
    record Check(AttemptId origin, LockName lock, FencingToken token) implements LockCommand {}

    /**
     * Lists the names of locks that are held or waited for, in the order of
     * {@link String#compareTo}.
     *
     * @param prefix what the names start with; empty for all names
     * @param after a name that all returned names are greater than; empty to start with the first
     * @param count how many names to return at most, 1 to {@value LockName#LIST_LIMIT}
     */
    record Names(AttemptId origin, String prefix, String after, int count) implements LockCommand {
        public Names {
            if (count < 1 || count > LockName.LIST_LIMIT) {
                throw new IllegalArgumentException("count: " + count + " (expected: 1 to " + LockName.LIST_LIMIT + ")");
            }
        }
    }

    /**
     * Lists all waits that one coordinator has in this shard, even if there are none. This keeps
     * the waits alive, and brings them to a new owner.
     *
     * @param origin the same for all parts of one reclaim
     * @param part which part of the list this is; a coordinator with many waits sends several
     */
    record Reclaim(AttemptId origin, MessagePart part, List<Wait> waits) implements LockCommand {
        public Reclaim {
            waits = List.copyOf(waits);
        }
    }

    /**
     * Drops the waits and tries of the coordinator of {@code origin}. It has left the cluster, so
     * it cannot deliver a grant. Has no reply.
     */
    record Forget(AttemptId origin) implements LockCommand {
        public static Forget coordinator(String memberId) {
            return new Forget(new AttemptId(memberId, Long.MAX_VALUE));
        }
    }

    /** One wait at a coordinator. */
    record Wait(long invocation, LeaseRequest request, Ticket ticket, long waitedMillis) {}
}
