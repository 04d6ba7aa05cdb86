package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import java.util.Locale;

/**
 * What happened to one lease, for the clients that watch its lock. No decision depends on it.
 *
 * @param subject the subject of the lease; other subjects do not see the lease id
 * @param holder the holder's label, for display
 * @param held whether the lock was held after the change
 */
public record LockChange(LeaseKey key, String subject, String holder, FencingToken token, Cause cause, boolean held) {
    /** What happened. */
    public enum Cause {
        GRANTED,
        /** Released or cancelled by its holder, or undone by its coordinator before delivery. */
        RELEASED,
        /** Not renewed in time, or not confirmed in time by its coordinator. */
        EXPIRED,
        BROKEN,
        /** Renewed by its holder. A retried acquire counts; a coordinator's confirm does not. */
        RENEWED,
        /** Released with a minimum hold. {@link #RELEASED} follows when the hold is over. */
        KEPT,
        /** It was exclusive, and is shared now. */
        DOWNGRADED;

        private final String label = name().toLowerCase(Locale.ROOT);

        /** The name in lower case, such as {@code granted}. */
        public String label() {
            return label;
        }
    }

    static LockChange of(HeldLease lease, Cause cause, boolean held) {
        return new LockChange(
                lease.key(), lease.request().subject(), lease.request().holder(), lease.token(), cause, held);
    }
}
