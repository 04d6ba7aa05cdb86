package dev.carabiner.client;

import dev.carabiner.internal.holder.blocking.BlockedThreads;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A small Vert.x for callers that block, which leaves no thread and no file behind.
 *
 * <p>Only threads of its own group call it. So all threads that Vert.x and Netty start are in that
 * group too. And if the caller is a worker of another Vert.x, no result is queued behind that
 * caller.
 */
final class OwnVertx {
    /** Netty's helper ends a second after its last task, but other users of Netty may keep it busy. */
    private static final Duration THREADS_TIMEOUT = Duration.ofSeconds(3);
    /** A listener or a logger may start threads of the application in the group. */
    private static final Pattern OWN_NAMES = Pattern.compile("carabiner-|vert\\.?x-|globalEventExecutor-");

    private final ThreadGroup group = new ThreadGroup("carabiner-client");
    private final CompletableFuture<Vertx> vertx = CompletableFuture.supplyAsync(OwnVertx::create, this::start);
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

    private static Vertx create() {
        return Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(1)
                .setUseDaemonThread(true)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
    }

    private void start(Runnable task) {
        Thread thread = new Thread(group, task, "carabiner-client", 0, false);
        thread.setDaemon(true);
        thread.start();
    }

    /** Waits for a step. It has begun even if the caller is interrupted, so that {@link #close} ends it. */
    <T> T call(Function<Vertx, Future<T>> step) throws InterruptedException {
        Future<T> begun = BlockedThreads.join(vertx.thenApplyAsync(step, this::start));
        return BlockedThreads.await(begun.toCompletionStage().toCompletableFuture());
    }

    void beginToClose() {
        if (closing.compareAndSet(false, true)) {
            var unused = vertx.thenComposeAsync(open -> open.close().toCompletionStage(), this::start)
                    .whenComplete((result, failure) -> closed.complete(true));
        }
    }

    /** Returns when Vert.x has closed and its threads have ended. Keeps the interrupt status. */
    void close() {
        beginToClose();
        boolean unused = BlockedThreads.join(closed);
        boolean interrupted = false;
        long deadlineNanos = System.nanoTime() + THREADS_TIMEOUT.toNanos();
        for (Optional<Thread> left = anyOtherThread();
                left.isPresent() && System.nanoTime() - deadlineNanos < 0;
                left = anyOtherThread()) {
            try {
                TimeUnit.NANOSECONDS.timedJoin(left.get(), deadlineNanos - System.nanoTime());
            } catch (InterruptedException interrupt) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<Thread> anyOtherThread() {
        Thread[] threads = new Thread[group.activeCount() + 8];
        group.enumerate(threads);
        return Arrays.stream(threads)
                .filter(Objects::nonNull)
                .filter(thread -> thread != Thread.currentThread()) // A listener for a loss may close.
                .filter(thread -> OWN_NAMES.matcher(thread.getName()).lookingAt())
                .findAny();
    }
}
