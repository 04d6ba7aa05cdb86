package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.rules.WaitMemory;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.protocol.LockFailures;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Decides whether a member accepts another acquire, and tracks whether it is saturated. */
public final class Capacity {
    /** A member is saturated if an acquire waits longer than this in the backlog. */
    private static final Duration SLOW_ADMISSION = Duration.ofSeconds(1);

    /** How long a member counts as saturated after the last sign of it. */
    private static final Duration SATURATION_TIMEOUT = Duration.ofSeconds(10);

    private final Ticker ticker;
    private final int bound;
    private final WaitMemory memory;

    // Owned by the coordination context.
    private OptionalLong saturatedNanos = OptionalLong.empty();

    Capacity(Ticker ticker, int bound, WaitMemory memory) {
        this.ticker = ticker;
        this.bound = bound;
        this.memory = memory;
    }

    /** Returns the error for a new acquire if too many are pending; empty if there is room. */
    Optional<OperationFailure> refusal(int pending) {
        if (pending >= bound) {
            return Optional.of(refuse("waits at this member: " + bound + " (expected: below " + bound + ")"));
        }
        return memory.isFullForCallers() ? Optional.of(refuse(memory.refusal().message())) : Optional.empty();
    }

    /** Records that a request finds no room, and returns its error. */
    public OperationFailure refuse(String why) {
        saturatedNanos = OptionalLong.of(ticker.nanoTime());
        return LockFailures.saturated(why);
    }

    /** Records the admission of an acquire from the backlog. */
    void onAdmitted(long arrivedNanos) {
        long now = ticker.nanoTime();
        if (now - arrivedNanos > SLOW_ADMISSION.toNanos()) {
            saturatedNanos = OptionalLong.of(now);
        }
    }

    public boolean isSaturated() {
        return saturatedNanos.isPresent()
                && ticker.nanoTime() - saturatedNanos.getAsLong() < SATURATION_TIMEOUT.toNanos();
    }
}
