package dev.carabiner.internal.holder;

import dev.carabiner.internal.ports.ManualTasks;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;

/**
 * A holder's context and clock, moved by the test: everything runs in the test's thread, in a
 * repeatable order.
 */
public final class ManualHolder extends TestHolder {
    /** The clock soon wraps past the end of a long, so only differences of times mean anything. */
    private static final long ORIGIN = Long.MAX_VALUE - 5_000_000_000L;

    private final ManualTasks tasks;
    private boolean threadsEnded;

    public ManualHolder() {
        this(new ManualTasks());
    }

    private ManualHolder(ManualTasks tasks) {
        super((delay, task) -> tasks.after(delay, task)::cancel, () -> ORIGIN + tasks.passedNanos());
        this.tasks = tasks;
    }

    @Override
    public <T> Promise<T> promise() {
        Promise<T> promise = Promise.promise();
        return threadsEnded ? new Unreachable<>(promise) : promise;
    }

    /**
     * A promise of a context whose threads have ended: completing it throws, as Vert.x does there.
     */
    private record Unreachable<T>(Promise<T> promise) implements Promise<T> {
        @Override
        public boolean tryComplete(T result) {
            throw new RejectedExecutionException("the threads of the caller have ended");
        }

        @Override
        public boolean tryFail(Throwable cause) {
            throw new RejectedExecutionException("the threads of the caller have ended");
        }

        @Override
        public Future<T> future() {
            return promise.future();
        }
    }

    /** Makes all promises of this context impossible to complete from now on. */
    public void endThreads() {
        threadsEnded = true;
    }

    /**
     * Runs all tasks that are due now, and those that they schedule for now, until none is left.
     */
    public void settle() {
        passMillis(0);
    }

    /** Lets time pass; every task runs at its time. */
    public void passMillis(long millis) {
        tasks.pass(Duration.ofMillis(millis));
    }

    /** Lets time pass without running any task, like a paused process. */
    public void pauseMillis(long millis) {
        tasks.skip(Duration.ofMillis(millis));
    }

    /** The number of scheduled tasks. */
    public int pending() {
        return (int) tasks.pendingNanos().count();
    }
}
