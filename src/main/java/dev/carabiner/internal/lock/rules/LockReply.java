package dev.carabiner.internal.lock.rules;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import java.util.List;
import java.util.Optional;

/** The reply to a command. The owner reports an outcome only once the register verifies it. */
public sealed interface LockReply {
    /** Calls the case for this kind of reply. */
    @CanIgnoreReturnValue
    <R> R match(Cases<R> cases);

    /** One case per kind of reply. */
    interface Cases<R> {
        R granted(Granted reply);

        R queued(Queued reply);

        R renewed(Renewed reply);

        R each(Each reply);

        R released(Released reply);

        R downgraded(Downgraded reply);

        R cancelled(Cancelled reply);

        R broken(Broken reply);

        R document(Document reply);

        R checked(Checked reply);

        R names(Names reply);

        R refused(Refused reply);

        R moved(Moved reply);
    }

    /** The lease is held: newly or, if the request was a retry, still. */
    record Granted(FencingToken token, long ttlMillis) implements LockReply {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.granted(this);
        }
    }

    /** The request waits in the queue, with this ticket. */
    record Queued(Ticket ticket) implements LockReply {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.queued(this);
        }
    }

    /** The lease lives for {@code ttlMillis} from now. */
    record Renewed(FencingToken token, long ttlMillis) implements LockReply {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.renewed(this);
        }
    }

    /** The reply for each lease of a {@link LockCommand.RenewAll}, in its order. */
    record Each(List<LockReply> replies) implements LockReply {
        public Each {
            replies = List.copyOf(replies);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.each(this);
        }
    }

    /**
     * The lease was released, now or by an earlier copy of the request.
     *
     * @param token the token of the grant that ended
     */
    record Released(FencingToken token) implements LockReply {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.released(this);
        }
    }

    /** The lease is held, and shared: from now on, or since before. */
    record Downgraded(FencingToken token) implements LockReply {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.downgraded(this);
        }
    }

    /**
     * The outcome of a cancel or a withdrawal.
     *
     * @param ended whether it ended anything
     * @param stillExists whether a lease or wait still exists under that lease id, because another
     *     invocation has reclaimed it or a client may hold it
     * @param token the token of the grant that a cancel ended, if there was one
     */
    record Cancelled(boolean ended, boolean stillExists, Optional<FencingToken> token) implements LockReply {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.cancelled(this);
        }
    }

    /** The named leases that were broken, now or by an earlier copy of the request. */
    record Broken(List<Lease> leases) implements LockReply {
        public Broken {
            leases = List.copyOf(leases);
        }

        /** A broken lease, and its holder's label. */
        public record Lease(FencingToken token, String holder) {}

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.broken(this);
        }
    }

    /** The state of the lock. */
    record Document(LockView view) implements LockReply {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.document(this);
        }
    }

    /**
     * Whether a live lease has the token; {@code newest} is the newest token of the live leases or,
     * for a free lock, of the shard.
     */
    record Checked(boolean current, FencingToken newest) implements LockReply {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.checked(this);
        }
    }

    /**
     * The first page of the requested names, in order.
     *
     * @param more whether the shard has further names after these
     */
    record Names(List<LockName> names, boolean more) implements LockReply {
        public Names {
            names = List.copyOf(names);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.names(this);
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

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.refused(this);
        }
    }

    /**
     * This member does not serve the shard, or lost it before the register verified the step. The
     * outcome of the command is unknown. The coordinator finds out by a retry with the same lease
     * id.
     *
     * @param ringVersion the version of the ring that this member knows
     */
    record Moved(long ringVersion) implements LockReply {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.moved(this);
        }
    }
}
