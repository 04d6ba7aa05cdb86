package dev.carabiner.internal.holder.async;

import dev.carabiner.internal.holder.blocking.CallbackPools;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Completes the stages of a caller on its executor.
 *
 * <p>Even {@code execute} is the application's code: it may block, or run the task at once, as
 * {@code CallerRunsPolicy} does. So threads of our own call it. Their queue has at most two tasks
 * for each pending stage.
 */
public final class StageDelivery {
    /** An executor may drop a task in silence, as {@code DiscardPolicy} and {@code shutdownNow} do. */
    private static final Duration DROP_TIMEOUT = Duration.ofSeconds(30);

    private final Executor couriers;

    /** Completes the overdue stages, for which all couriers may be waiting. */
    private final Executor reserve;

    private final ScheduledExecutorService watchdog;
    private final Duration dropTimeout;
    private final Executor executor;

    public StageDelivery(Executor executor) {
        this(new Couriers(newWatchdog()), executor);
    }

    StageDelivery(Executor couriers, Executor executor) {
        this(couriers, newWatchdog(), DROP_TIMEOUT, executor);
    }

    StageDelivery(Executor couriers, ScheduledExecutorService watchdog, Duration dropTimeout, Executor executor) {
        this(couriers, CallbackPools.named("carabiner-stage"), watchdog, dropTimeout, executor);
    }

    private StageDelivery(
            Executor couriers,
            Executor reserve,
            ScheduledExecutorService watchdog,
            Duration dropTimeout,
            Executor executor) {
        this.reserve = reserve;
        this.watchdog = watchdog;
        this.dropTimeout = dropTimeout;
        this.couriers = couriers;
        this.executor = Objects.requireNonNull(executor, "executor: null (expected: an Executor)");
    }

    static ScheduledExecutorService newWatchdog() {
        ScheduledThreadPoolExecutor watchdog =
                new ScheduledThreadPoolExecutor(1, CallbackPools.daemons("carabiner-stage"));
        watchdog.setRemoveOnCancelPolicy(true);
        watchdog.setKeepAliveTime(1, TimeUnit.SECONDS);
        watchdog.allowCoreThreadTimeOut(true);
        return watchdog;
    }

    /** The same threads, for another executor. */
    public StageDelivery to(Executor other) {
        return new StageDelivery(couriers, reserve, watchdog, dropTimeout, other);
    }

    /** A stage with the outcome of the source. Cancelling it does not affect the source. */
    public <T> CompletableFuture<T> of(CompletionStage<T> source) {
        CompletableFuture<T> stage = new CompletableFuture<>();
        relay(source, stage);
        return stage;
    }

    <T> void relay(CompletionStage<T> source, CompletableFuture<T> stage) {
        var _ = source.whenComplete((result, failure) -> {
            Runnable complete = failure == null
                    ? () -> stage.complete(result)
                    : () -> stage.completeExceptionally(unwrapped(failure));
            // The caller must learn of a loss or a reply even if its executor has shut down.
            ScheduledFuture<?> overdue =
                    watchdog.schedule(() -> reserve.execute(complete), dropTimeout.toMillis(), TimeUnit.MILLISECONDS);
            var _ = stage.whenComplete((any, anyFailure) -> overdue.cancel(false));
            run(complete, refusal -> complete.run());
        });
    }

    /** Runs a task on the executor, or else {@code refused} on a thread of our own. */
    void run(Runnable task, Consumer<Throwable> refused) {
        couriers.execute(() -> {
            try {
                executor.execute(task);
            } catch (RuntimeException | Error refusal) {
                refused.accept(refusal);
            }
        });
    }

    private static Throwable unwrapped(Throwable failure) {
        return failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
    }
}
