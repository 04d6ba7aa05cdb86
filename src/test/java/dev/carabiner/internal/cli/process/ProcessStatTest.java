package dev.carabiner.internal.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessStatTest {
    private static final String AFTER_TERMINAL = " 4194304 120 0 0 0 0 0 0 0 20 0 ";

    @ParameterizedTest
    @ValueSource(strings = {"(java)", "(a b)", "(a) Z 1 (b)", "(())", "(\n)", "(caf\u00e9)"})
    void parse_skipsAnyNameOfAProgram(String name) {
        assertThat(ProcessStat.parse("17 " + name + " S 1 16 15 34816 14" + AFTER_TERMINAL + "3 0 151793"
                        + " 0".repeat(10) + " 6 9"))
                .isEqualTo(new ProcessStat('S', 3, 6));
    }

    @Test
    void isDead_ofAZombie_unlessOnlyItsFirstThreadHasEnded() {
        assertThat(new ProcessStat('Z', 1, 0).isDead()).isTrue();
        assertThat(new ProcessStat('X', 1, 0).isDead()).isTrue();
        assertThat(new ProcessStat('Z', 2, 0).isDead()).isFalse();
        assertThat(new ProcessStat('D', 1, 0).isDead()).isFalse();
    }
}
