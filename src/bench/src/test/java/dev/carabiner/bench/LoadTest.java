package dev.carabiner.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.bench.report.Aim;
import org.junit.jupiter.api.Test;

class LoadTest {
    @Test
    void usual_measuresEachAimOnce() {
        assertThat(Load.usual().stream().flatMap(load -> load.aims().stream())).containsExactlyInAnyOrder(Aim.values());
    }
}
