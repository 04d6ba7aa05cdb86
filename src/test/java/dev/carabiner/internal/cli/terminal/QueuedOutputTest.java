package dev.carabiner.internal.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.TestJvm;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueuedOutputTest {
    private static final String PADDING = "x".repeat(1000);
    private static final int LINES = 3 * QueuedOutput.BYTE_LIMIT / PADDING.length();

    private final CompletableFuture<Void> flowing = new CompletableFuture<>();
    private final AtomicLong dropped = new AtomicLong();
    private final ByteArrayOutputStream written = new ByteArrayOutputStream() {
        @Override
        public synchronized void write(byte[] bytes, int start, int length) {
            flowing.join();
            super.write(bytes, start, length);
        }
    };

    @Test
    void write_whileStalled_neverWaits_andDropsAndCountsWholeLines() throws Exception {
        QueuedOutput queued = QueuedOutput.to(written, dropped::addAndGet);
        PrintStream out = new PrintStream(queued, true, StandardCharsets.UTF_8);

        for (int line = 0; line < LINES; line++) {
            out.print(line + PADDING);
            out.print("\n");
        }
        queued.awaitWritten(Duration.ofMillis(1));
        flowing.complete(null);
        queued.awaitWritten(TestJvm.TIMEOUT);
        out.print("later\n");
        queued.awaitWritten(TestJvm.TIMEOUT);

        List<String> lines = written.toString(StandardCharsets.UTF_8).lines().toList();
        assertThat(dropped.get()).isPositive().isEqualTo(LINES + 1 - lines.size());
        assertThat(lines)
                .endsWith("later")
                .isSubsetOf(IntStream.rangeClosed(0, LINES)
                        .mapToObj(line -> line < LINES ? line + PADDING : "later")
                        .toList());
    }
}
