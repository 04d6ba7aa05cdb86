package dev.carabiner.internal.holder.blocking;

import dev.carabiner.LockException;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.vertx.Relocation;
import dev.carabiner.internal.vertx.TaskSuspension;
import io.vertx.core.Future;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Lets threads wait for steps that run on the holder's context. The result goes straight to the
 * thread, because a future on a worker verticle's context would need the blocked thread to
 * complete. A thread parks without a monitor, so a virtual thread is never pinned.
 */
public final class BlockedThreads {
    private final HolderContext context;
    private final Set<Runnable> wakeUps = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    BlockedThreads(HolderContext context) {
        this.context = context;
    }

    /**
     * Refuses to block an event loop.
     *
     * @param instead the asynchronous method that the exception recommends
     */
    public static void requireMayBlock(String instead) {
        if (Relocation.isOnEventLoop()) {
            throw new IllegalStateException("thread: " + Thread.currentThread().getName()
                    + " is an event loop, which must not block (expected: another thread, such as that of"
                    + " executeBlocking; here use "
                    + (Relocation.isApplied() ? "AsyncClient" : instead + ", which returns a Future") + ")");
        }
    }

    /** Runs a step on the holder's context. Fails with {@code unavailable} once the locks close. */
    public <T> CompletableFuture<T> begin(Supplier<Future<T>> step) {
        CompletableFuture<T> future = new CompletableFuture<>();
        Runnable wake = () -> future.completeExceptionally(ServiceErrors.closed());
        wakeUps.add(wake);
        var _ = future.whenComplete((result, failure) -> wakeUps.remove(wake));
        context.run(
                () -> Future.<Void>succeededFuture()
                        .compose(now -> step.get())
                        .onComplete(future::complete, future::completeExceptionally),
                this::close);
        if (closed) {
            wake.run();
        }
        return future;
    }

    /** Wakes all blocked threads, because the timers of their steps stop when Vert.x closes. */
    void close() {
        closed = true;
        wakeUps.forEach(Runnable::run);
    }

    /** Waits for the result, or throws the failure with the stack trace of this thread. */
    public static <T> T await(CompletableFuture<T> future) throws InterruptedException {
        parkUntilInterrupt(future);
        if (!future.isDone()) {
            Thread.interrupted();
            throw new InterruptedException();
        }
        return outcome(future);
    }

    /** Like {@link #await}, but uninterruptible. Preserves the interrupt flag. */
    public static <T> T join(CompletableFuture<T> future) {
        boolean interrupted = false;
        while (!future.isDone()) {
            interrupted |= Thread.interrupted();
            parkUntilInterrupt(future);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return outcome(future);
    }

    /**
     * Avoids {@link CompletableFuture#get}, which runs other tasks while a thread of the common
     * pool waits. If such a task requested the same lock, it would deadlock with the request below
     * it on the stack.
     */
    private static void parkUntilInterrupt(CompletableFuture<?> future) {
        Thread thread = Thread.currentThread();
        var _ = future.whenComplete((result, failure) -> LockSupport.unpark(thread));
        TaskSuspension.suspendDuring(() -> {
            while (!future.isDone() && !thread.isInterrupted()) {
                LockSupport.park(future);
            }
        });
    }

    private static <T> T outcome(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException failed) {
            Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
            throw cause instanceof LockException || cause instanceof OperationFailure
                    ? new LockException(ServiceErrors.forCaller(cause))
                    : new IllegalStateException("the locks have failed: " + cause, cause);
        }
    }
}
