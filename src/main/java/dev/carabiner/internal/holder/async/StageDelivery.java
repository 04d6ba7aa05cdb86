package dev.carabiner.internal.holder.async;

import dev.carabiner.internal.holder.blocking.CallbackPools;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Completes the stages of a caller on its executor.
 *
 * <p>Even {@code execute} is the application's code: it may block, or run the task at once, as
 * {@code CallerRunsPolicy} does. So threads of our own call it. Their queue has at most two tasks
 * for each pending stage.
 */
public final class StageDelivery {
    private final Executor couriers;
    private final Executor executor;

    public StageDelivery(Executor executor) {
        this(CallbackPools.named("carabiner-stage"), executor);
    }

    StageDelivery(Executor couriers, Executor executor) {
        this.couriers = couriers;
        this.executor = Objects.requireNonNull(executor, "executor: null (expected: an Executor)");
    }

    /** The same threads, for another executor. */
    public StageDelivery to(Executor other) {
        return new StageDelivery(couriers, other);
    }

    /** A stage with the outcome of the source. Cancelling it does not affect the source. */
    public <T> CompletableFuture<T> of(CompletionStage<T> source) {
        CompletableFuture<T> stage = new CompletableFuture<>();
        relay(source, stage);
        return stage;
    }

    <T> void relay(CompletionStage<T> source, CompletableFuture<T> stage) {
        var unused = source.whenComplete((result, failure) -> {
            Runnable complete = failure == null
                    ? () -> stage.complete(result)
                    : () -> stage.completeExceptionally(unwrapped(failure));
            // The caller must learn of a loss or a reply even if its executor has shut down.
            run(complete, refusal -> complete.run());
        });
    }

    /** Runs a task on the executor, or else {@code refused} on a thread of our own. */
    void run(Runnable task, Consumer<RuntimeException> refused) {
        couriers.execute(() -> {
            try {
                executor.execute(task);
            } catch (RuntimeException refusal) {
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
