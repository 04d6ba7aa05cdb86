package dev.carabiner.internal.holder.async;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

final class StageDeliveryTest {
    @Test
    void outcome_thatTheExecutorDropsOrBreaksOn_stillArrives() {
        for (Executor executor : List.<Executor>of(task -> {}, task -> {
            throw new OutOfMemoryError("unable to create native thread");
        })) {
            StageDelivery delivery =
                    new StageDelivery(Runnable::run, StageDelivery.newWatchdog(), Duration.ofMillis(10), executor);

            assertThat(delivery.of(CompletableFuture.completedFuture(7)))
                    .succeedsWithin(Duration.ofSeconds(30))
                    .isEqualTo(7);
        }
    }

    @Test
    void directExecutor_withMuchWorkThatWaitsForFurtherOutcomes_completesAll() {
        StageDelivery delivery = new StageDelivery(Runnable::run);
        CompletableFuture<Integer> further = new CompletableFuture<>();
        CompletableFuture<Integer> awaited = delivery.of(further);
        for (int i = 0; i < 100; i++) {
            delivery.run(awaited::join, refusal -> {});
        }

        further.complete(7);

        assertThat(awaited).succeedsWithin(Duration.ofSeconds(20)); // Before it is overdue.
    }

    @Test
    void outcome_whileNoCourierIsFree_arrivesWhenItIsOverdue() {
        StageDelivery delivery =
                new StageDelivery(task -> {}, StageDelivery.newWatchdog(), Duration.ofMillis(10), Runnable::run);

        assertThat(delivery.of(CompletableFuture.completedFuture(7))).succeedsWithin(Duration.ofSeconds(20));
    }
}
