package dev.carabiner.internal.base.timing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.timing.RepeatedLines.Summary;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RepeatedLinesTest {
    private static final long MINUTE = RepeatedLines.INTERVAL.toNanos();

    private final RepeatedLines<String> lines = new RepeatedLines<>(10);

    private boolean isNew(String text, long nowNanos) {
        return lines.isNew(text, text, nowNanos);
    }

    @Test
    void storm_ofTwoMinutes_isOneLineAndTwoCounts() {
        int printed = 0;
        int counted = 0;
        int reports = 0;
        for (long now = 0; now <= 2 * MINUTE; now += Duration.ofMillis(20).toNanos()) {
            for (Summary<String> repeated : lines.summaries(now)) {
                reports++;
                counted += (int) repeated.count();
            }
            printed += isNew("member gone", now) ? 1 : 0;
        }
        assertThat(printed).isEqualTo(1);
        assertThat(reports).isEqualTo(2);
        assertThat(counted).isEqualTo(2 * 60 * 50 - 1);
    }

    @Test
    void texts_ofOneKind_areLoggedUpToTheLimit() {
        long logged = IntStream.range(0, 1_000)
                .filter(i -> lines.isNew("gone", "m" + i, i))
                .count();

        assertThat(logged).isEqualTo(10);
        assertThat(lines.isNew("slow", "m0", 1_000)).isTrue();
        assertThat(lines.summaries(MINUTE))
                .containsExactly(new Summary<>("gone", 990, List.of("m10", "m11", "m12", "m13", "m14"), "m999"));
    }

    @Test
    void text_whoseCountNobodyTakes_isLoggedOnceAMinute() {
        assertThat(IntStream.range(0, 5).filter(half -> isNew("x", half * MINUTE / 2)))
                .containsExactly(0, 2, 4);
    }

    @Test
    void warning_afterAMinuteWithoutAny_isPrintedAgain() {
        assertThat(isNew("x", 0)).isTrue();
        assertThat(lines.summaries(MINUTE - 1)).isEmpty();
        assertThat(isNew("x", MINUTE - 1)).isFalse();
        assertThat(lines.summaries(MINUTE)).containsExactly(new Summary<>("x", 1, List.of("x"), "x"));
        assertThat(lines.summaries(2 * MINUTE)).isEmpty();
        assertThat(isNew("x", 2 * MINUTE)).isTrue();
    }

    @Test
    void kinds_areBounded() {
        for (char a = 'g'; a <= 'z'; a++) {
            for (char b = 'g'; b <= 'z'; b++) {
                assertThat(isNew("kind " + a + b, 0)).isTrue();
            }
        }
        assertThat(isNew("kind gg", 0)).as("forgotten, as the oldest of 400").isTrue();
        assertThat(isNew("kind zz", 0)).isFalse();
    }
}
