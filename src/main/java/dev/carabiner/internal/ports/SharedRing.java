package dev.carabiner.internal.ports;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ring.HashRing;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The ring register as this member sees it. Call it from one context;
 * {@link #view} and {@link #at} may be called from anywhere.
 */
public interface SharedRing {
    /** The latest view that this member has; returns at once. Its version never falls. */
    RingView view();

    /**
     * Reads the register and completes with its current value. Fails if the register does not
     * respond. The read is sent after this call; an earlier read never serves it.
     */
    Future<RingView> refresh();

    /**
     * Reports that this version exists. If it is newer than the view, the register is read again.
     */
    void hint(long version);

    /**
     * Calls {@code listener} after each new view, on the context of this call.
     *
     * @return removes the listener; a caller that lives as long as the ring may ignore it
     */
    @CanIgnoreReturnValue
    Runnable onChange(Consumer<RingView> listener);

    /**
     * The ring of this version or an earlier one, as far back as the register has a history: 32
     * writes.
     */
    default Optional<HashRing> at(long version) {
        RingView view = view();
        return version == view.version() ? Optional.of(view.ring()) : Optional.empty();
    }
}
