package dev.carabiner.internal.holder.blocking;

import dev.carabiner.LockException;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.vertx.VerticleTurn;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Lets threads wait for steps on the holder's context. The answer goes straight to the thread: a
 * future on the context of a worker verticle would wait for that very thread. A thread parks without
 * a monitor, so a virtual one is never pinned.
 */
public final class BlockedThreads {
    private final HolderContext context;
    private final Set<Runnable> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    BlockedThreads(HolderContext context) {
        this.context = context;
    }

    /**
     * Refuses to block an event loop.
     *
     * @param instead what to use there
     */
    public static void requireMayBlock(String instead) {
        if (Context.isOnEventLoopThread()) {
            throw new IllegalStateException("thread: " + Thread.currentThread().getName()
                    + " is an event loop, which must not block (expected: another thread, such as that of"
                    + " executeBlocking; here use " + instead + ", which returns a Future)");
        }
    }

    /** Begins a step on the holder's context. It fails with {@code unavailable} when the locks have closed. */
    <T> CompletableFuture<T> begin(Supplier<Future<T>> step) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        Runnable wake = () -> answer.completeExceptionally(ServiceErrors.closed());
        open.add(wake);
        var unused = answer.whenComplete((result, failure) -> open.remove(wake));
        context.run(
                () -> Future.<Void>succeededFuture()
                        .compose(now -> step.get())
                        .onComplete(answer::complete, answer::completeExceptionally),
                this::close);
        if (closed) {
            wake.run();
        }
        return answer;
    }

    /** Wakes all threads, for the timers of their steps may end with Vert.x. */
    void close() {
        closed = true;
        open.forEach(Runnable::run);
    }

    /** Waits for an answer, and throws its failure with the stack of this thread. */
    public static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
        parkUntilInterrupt(answer);
        if (!answer.isDone()) {
            Thread.interrupted();
            throw new InterruptedException();
        }
        return outcome(answer);
    }

    /** As {@link #await}, but an interrupt only stays set. */
    public static <T> T join(CompletableFuture<T> answer) {
        boolean interrupted = false;
        while (!answer.isDone()) {
            interrupted |= Thread.interrupted();
            parkUntilInterrupt(answer);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return outcome(answer);
    }

    /**
     * Not with {@link CompletableFuture#get}: on a thread of the common pool, it runs other tasks
     * meanwhile. A task that asks for the same lock would wait for the request below it on the stack.
     */
    private static void parkUntilInterrupt(CompletableFuture<?> answer) {
        Thread thread = Thread.currentThread();
        var unused = answer.whenComplete((result, failure) -> LockSupport.unpark(thread));
        VerticleTurn.giveAwayDuring(() -> {
            while (!answer.isDone() && !thread.isInterrupted()) {
                LockSupport.park(answer);
            }
        });
    }

    private static <T> T outcome(CompletableFuture<T> answer) {
        try {
            return answer.join();
        } catch (CompletionException failed) {
            Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
            throw cause instanceof LockException || cause instanceof OperationFailure
                    ? new LockException(ServiceErrors.forCaller(cause))
                    : new IllegalStateException("the locks have failed: " + cause, cause);
        }
    }
}
