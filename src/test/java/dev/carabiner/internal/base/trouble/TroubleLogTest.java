package dev.carabiner.internal.base.trouble;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Warnings;
import dev.carabiner.internal.holder.ManualHolder;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class TroubleLogTest {
    private final String text = "{} has failed in " + UUID.randomUUID();
    private final ManualHolder time = new ManualHolder();
    private final TroubleLog log = new TroubleLog(time, time::nanoTime);
    private final Warnings warnings = Warnings.open();

    @AfterEach
    void closeWarnings() {
        warnings.close();
    }

    private long lines() {
        return warnings.with(text.substring(2)).size();
    }

    @Test
    void warnings_ofOneKind_areOneLineAtOnceAndOneAMinute() {
        IntStream.range(0, 1_000).forEach(i -> log.warn(text, "p" + i, new IllegalStateException("number " + i)));
        assertThat(lines()).isOne();

        time.passMillis(60_000);

        assertThat(warnings.with(text.substring(2)))
                .hasSize(2)
                .last()
                .asString()
                .startsWith("p1; p2; p3; p4; p5 has failed")
                .contains("999 more of this kind in the last minute: java.lang.IllegalStateException at ");
        time.passMillis(60_000);
        assertThat(lines()).isEqualTo(2);
        assertThat(time.pending()).isZero();
    }

    @Test
    void warnings_fromOtherPlaces_areLoggedAtOnce_upToALimit() {
        for (int line = 0; line < 100; line++) {
            Throwable root = new IllegalStateException();
            root.setStackTrace(new StackTraceElement[] {new StackTraceElement("Handler", "start", "", line)});
            log.warn(text, "p", new RuntimeException(root));
        }

        assertThat(lines()).isEqualTo(17);
    }
}
