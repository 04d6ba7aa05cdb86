package dev.carabiner.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UsageTest {
    private static final Path STAYS = Path.of("/proc/7/task/7");

    @Test
    void switchesIn_status_addsBothKinds() {
        assertThat(Usage.switchesIn("Name:\tvert.x\nvoluntary_ctxt_switches:\t40\nnonvoluntary_ctxt_switches:\t2\n"))
                .contains(42L);
    }

    @Test
    void switchesIn_statusWithoutThem_isEmpty() {
        assertThat(Usage.switchesIn("Name:\tvert.x\n")).isEmpty();
    }

    @Test
    void since_countsNewThreadsFromZeroAndForgetsEndedOnes() {
        Usage before = new Usage(
                Duration.ofSeconds(3), Map.of(STAYS, 10L, Path.of("/proc/7/task/8"), 1_000L), Optional.of(5L), 0);
        Usage after = new Usage(
                Duration.ofSeconds(5), Map.of(STAYS, 15L, Path.of("/proc/7/task/9"), 4L), Optional.of(12L), 0);

        assertThat(after.since(before)).isEqualTo(new Usage.Difference(Duration.ofSeconds(2), 9, Optional.of(7L)));
    }
}
