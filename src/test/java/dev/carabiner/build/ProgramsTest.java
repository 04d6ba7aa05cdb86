package dev.carabiner.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

final class ProgramsTest {
    @Test
    void missing_inCi_failsTheTest() {
        assertThat(Programs.missing("curl", Map.of("CI", "true")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("curl", ".ci/run");
    }

    @Test
    void missing_elsewhere_skipsTheTest() {
        assertThat(Programs.missing("curl", Map.of())).isInstanceOf(TestAbortedException.class);
        assertThat(Programs.missing("curl", Map.of("CI", "false"))).isInstanceOf(TestAbortedException.class);
    }

    @Test
    void require_ofAMissingProgram_namesIt() {
        assertThatThrownBy(() -> Programs.require("no-such-program"))
                .hasMessageStartingWith("needs no-such-program on the PATH");
    }
}
