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
}
