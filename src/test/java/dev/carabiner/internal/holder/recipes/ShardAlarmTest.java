package dev.carabiner.internal.holder.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Warnings;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ShardAlarmTest {
    @Test
    void shard_thatIsMissingAtTwoLooks_isReportedOnce() {
        SimScheduler time = new SimScheduler(1);
        ShardAlarm alarm = new ShardAlarm(
                List.of("alarm/0", "alarm/1"),
                () -> Future.succeededFuture(List.of("alarm/0")),
                shard -> "spare",
                time.world());
        try (Warnings warnings = Warnings.open()) {
            alarm.begin();
            time.runFor(ShardAlarm.TICK_INTERVAL.plusSeconds(1));
            assertThat(warnings.with("alarm/")).isEmpty();

            time.runFor(Duration.ofMinutes(1));
            assertThat(warnings.with("1 of 2 shards run nowhere, such as alarm/1; their owners are [spare]"))
                    .hasSize(1);
        }
    }
}
