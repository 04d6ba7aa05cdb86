package dev.carabiner.internal.lock.holder;

import dev.carabiner.LockException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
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
        Runnable wake = () -> answer.completeExceptionally(CallerScopes.closed());
        open.add(wake);
        var unused = answer.whenComplete((result, failure) -> open.remove(wake));
        try {
            context.run(() -> Future.<Void>succeededFuture()
                    .compose(now -> step.get())
                    .onComplete(answer::complete, answer::completeExceptionally));
        } catch (RejectedExecutionException ended) {
            close();
        }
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
    static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
        Context here = Vertx.currentContext();
        if (here != null && here.threadingModel() == ThreadingModel.VIRTUAL_THREAD) {
            yieldUntil(answer);
        }
        try {
            return answer.get();
        } catch (ExecutionException failed) {
            throw thrownHere(failed);
        }
    }

    /** The tasks of such a verticle take turns, and another one may be the holder. */
    private static void yieldUntil(CompletableFuture<?> answer) throws InterruptedException {
        Future.fromCompletionStage(answer).otherwiseEmpty().await();
    }

    /** As {@link #await}, but an interrupt only stays set. */
    static <T> T join(CompletableFuture<T> answer) {
        boolean interrupted = Thread.interrupted();
        try {
            return await(answer);
        } catch (InterruptedException again) {
            interrupted = true;
            try {
                return answer.join();
            } catch (CompletionException failed) {
                throw thrownHere(failed);
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static RuntimeException thrownHere(Exception failed) {
        return failed.getCause() instanceof LockException said
                ? new LockException(said)
                : new IllegalStateException("the holder has failed", failed.getCause());
    }
}
