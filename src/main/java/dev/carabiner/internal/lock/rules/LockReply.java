package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import java.util.List;
import java.util.Optional;

/** The reply to a command. The owner reports an outcome only once the register verifies it. */
public sealed interface LockReply {
    /** The lease is held: newly or, if the request was a retry, still. */
    record Granted(FencingToken token, long ttlMillis) implements LockReply {}

    /** The request waits in the queue, with this ticket. */
    record Queued(Ticket ticket) implements LockReply {}

    /** The lease lives for {@code ttlMillis} from now. */
    record Renewed(FencingToken token, long ttlMillis) implements LockReply {}

    /** The reply for each lease of a {@link LockCommand.RenewAll}, in its order. */
    record Each(List<LockReply> replies) implements LockReply {
        public Each {
            replies = List.copyOf(replies);
        }
    }

    /**
     * The lease was released, now or by an earlier copy of the request.
     *
     * @param token the token of the grant that ended
     */
    record Released(FencingToken token) implements LockReply {}

    /** The lease is held, and shared: from now on, or since before. */
    record Downgraded(FencingToken token) implements LockReply {}

    /**
     * The outcome of a cancel or a withdrawal.
     *
     * @param ended whether it ended anything
     * @param stillExists whether a lease or wait still exists under that lease id, because another
     *     invocation has reclaimed it or a client may hold it
     * @param token the token of the grant that a cancel ended, if there was one
     */
    record Cancelled(boolean ended, boolean stillExists, Optional<FencingToken> token) implements LockReply {}

    /** The named leases that were broken, now or by an earlier copy of the request. */
    record Broken(List<Lease> leases) implements LockReply {
        public Broken {
            leases = List.copyOf(leases);
        }

        /** A broken lease, and its holder's label. */
        public record Lease(FencingToken token, String holder) {}
    }

    /** The state of the lock. */
    record Document(LockView view) implements LockReply {}

    /**
     * Whether a live lease has the token; {@code newest} is the newest token of the live leases or,
     * for a free lock, of the shard.
     */
    record Checked(boolean current, FencingToken newest) implements LockReply {}

    /**
     * The first page of the requested names, in order.
     *
     * @param more whether the shard has further names after these
     */
    record Names(List<LockName> names, boolean more) implements LockReply {
        public Names {
            names = List.copyOf(names);
        }
    }

    /**
     * The command was refused.
     *
     * @param view the state of the lock, if that is the reason
     */
    record Refused(Refusal reason, String message, Optional<LockView> view) implements LockReply {
        /** Whether the owner has neither this lease nor its tombstone. */
        public boolean isUnknownLease(LeaseKey key) {
            return equals(Refusals.notHeld(key));
        }
    }

    /**
     * This member does not serve the shard, or lost it before the register verified the step. The
     * outcome of the command is unknown. The coordinator finds out by a retry with the same lease
     * id.
     *
     * @param ringVersion the version of the ring that this member knows
     */
    record Moved(long ringVersion) implements LockReply {}
}
