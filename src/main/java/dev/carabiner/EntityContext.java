package dev.carabiner;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** What one instance of a {@link TypedEntity} knows and can ask for. May be used from any context. */
public interface EntityContext {
    /** The key of this instance. */
    String key();

    /**
     * The fencing token of the lease under which this instance runs. Send it with each write. An
     * instance that is loaded again at the same host has the same token.
     */
    long token();

    /**
     * Whether this host still holds the lease of the instance's partition. If it is false in {@code close},
     * another instance may be running, so write nothing. If it is true, still send the {@link #token}.
     */
    default boolean isHeld() {
        return true;
    }

    /**
     * Who has sent the message that is being handled: the subject that the gateway authenticated,
     * which is empty text without authentication. Empty for a member's own code, and outside a handler.
     */
    Optional<String> caller();

    /** Closes this instance when its present step has ended. Messages that wait go to a new instance. */
    void end();

    /**
     * Runs a task once, after a delay. It waits for its turn as a message does, and fails as a
     * handler does. The timer ends with the instance, and does not keep an idle one alive. To repeat
     * it, call this method from the task.
     *
     * @return cancels the task, unless it has begun
     * @throws IllegalStateException if this instance already has 1,000 timers
     */
    @CanIgnoreReturnValue
    Registration after(Duration delay, Supplier<Future<?>> task);
}
