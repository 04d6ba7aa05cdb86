package dev.carabiner.client;

import dev.carabiner.internal.holder.blocking.BlockedThreads;
import dev.carabiner.internal.vertx.VertxLogging;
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
 * A small Vert.x for callers that have none, which leaves no thread and no file behind.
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
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /** Completes when the step has begun. A close waits for that, so that it ends what the step opens. */
    private volatile CompletableFuture<?> begun = vertx;

    private static Vertx create() {
        VertxLogging.initialize();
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

    /** Begins the one step that uses this Vert.x. Call it before any close. */
    <T> CompletableFuture<T> begin(Function<Vertx, Future<T>> step) {
        CompletableFuture<Future<T>> running = vertx.thenApplyAsync(step, this::start);
        begun = running;
        return running.thenCompose(Future::toCompletionStage);
    }

    void beginToClose() {
        if (closing.compareAndSet(false, true)) {
            var _ = begun.handle((result, failure) -> vertx.join())
                    .thenComposeAsync(open -> open.close().toCompletionStage(), this::start)
                    .whenComplete((result, failure) -> closed.complete(null));
        }
    }

    /** Completes when Vert.x has closed; never fails. */
    CompletableFuture<Void> closed() {
        return closed;
    }

    /** Returns when Vert.x has closed and its threads have ended. Keeps the interrupt status. */
    void close() {
        beginToClose();
        BlockedThreads.join(closed);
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
