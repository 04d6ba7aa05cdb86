package dev.carabiner.internal.gateway.limits;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts what is open at one time over all contexts that serve the gateways, and bounds it. A few
 * more may slip in if several contexts open something at the same moment.
 */
public final class ConcurrencyLimit {
    private final String what;
    private final int bound;
    private final AtomicInteger open = new AtomicInteger();

    /** @param what the things that are counted, for people */
    public ConcurrencyLimit(String what, int bound) {
        this.what = what;
        this.bound = bound;
    }

    /**
     * Checks that there is room for one more.
     *
     * @throws OperationFailure {@code unavailable}
     */
    public void requireRoom() {
        if (open.get() >= bound) {
            throw new OperationFailure(
                    ErrorCode.UNAVAILABLE, what + ": too many (expected: at most " + bound + " at once)");
        }
    }

    public void opened() {
        open.incrementAndGet();
    }

    public void closed() {
        open.decrementAndGet();
    }

    public int now() {
        return open.get();
    }
}
