package dev.carabiner.internal.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.ports.ManualTime;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

final class DutyCycleTest {
    private final ManualTime time = new ManualTime();
    private final DutyCycle cycle = new DutyCycle(time, time);

    @Test
    void run_afterAStepThatThrew_beginsAfterItsPause() {
        Future<String> first = cycle.run(() -> {
            time.standStillMillis(10);
            throw new IllegalStateException("bug");
        });
        Future<String> second = cycle.run(() -> Future.succeededFuture("done"));

        assertThat(first.cause()).hasMessage("bug");
        time.passMillis(29);
        assertThat(second.isComplete()).isFalse();
        time.passMillis(1);
        assertThat(second.result()).isEqualTo("done");
    }
}
