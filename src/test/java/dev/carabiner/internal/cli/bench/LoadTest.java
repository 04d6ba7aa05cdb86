package dev.carabiner.internal.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.cli.bench.report.Aim;
import org.junit.jupiter.api.Test;

class LoadTest {
    @Test
    void usual_measuresEachAimOnce() {
        assertThat(Load.usual().stream().flatMap(load -> load.aims().stream())).containsExactlyInAnyOrder(Aim.values());
    }
}
