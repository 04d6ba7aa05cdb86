package dev.carabiner.internal.protocol;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the responses that show a caller that the lock service works. While they arrive, a late
 * acquire is merely behind other requests. Without them, it fails after {@link #TIMEOUT}.
 */
public final class ServedRequests {
    /**
     * How long an acquire outlasts its wait, and the last served request. A client leaves a stuck member
     * after 4 s, so the next member has its chance. With the delay of a timer, callers are promised 5 s.
     */
    public static final Duration TIMEOUT = Duration.ofMillis(4_800);

    private ServedRequests() {}

    /**
     * Whether a request that has ended in this way was served.
     *
     * @param failure null if the operation has succeeded
     */
    public static boolean includes(String op, @Nullable Throwable failure) {
        boolean isForLease = op.equals(Op.LOCK_ACQUIRE.label()) || RenewalsAndReleases.includes(op);
        return isForLease && (failure == null || (failure instanceof OperationFailure refusal && isDecision(refusal)));
    }

    private static boolean isDecision(OperationFailure refusal) {
        return refusal.code() == ErrorCode.HELD
                || refusal.code() == ErrorCode.TIMEOUT
                || refusal.code() == ErrorCode.LOST;
    }
}
