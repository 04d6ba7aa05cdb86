package dev.carabiner.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ValuesTest {
    private final Values ours = Values.of(List.of(8.0, 2.0, 4.0, 6.0));

    @Test
    void over_dividesRoundByRound() {
        assertThat(ours.over(Values.of(List.of(2.0, 2.0, 2.0, 1.0))).text()).isEqualTo("3 (1 to 6)");
    }

    @Test
    void over_missingValuesOrZero_isMissing() {
        assertThat(ours.over(Values.missing("gone")).absence()).contains("gone");
        assertThat(Values.missing("gone").over(ours).absence()).contains("gone");
        assertThat(ours.over(Values.of(List.of(1.0, 0.0, 1.0, 1.0))).isKnown()).isFalse();
    }

    @Test
    void text_hasThreeDigits() {
        assertThat(Values.of(List.of(0.0012345, 12.345, 123_456.0)).text()).isEqualTo("12.3 (0.00123 to 123,000)");
    }
}
