package dev.carabiner.internal.consensus.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Warnings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class JournalMonitorTest {
    private static final String DIRECTORY = "/srv/private";

    @Test
    void failure_ofAnyKind_namesTheCause_andLeavesThePathToTheLog() {
        assertSays(new IOException("No space left on device"), "No space left on device");
        assertSays(new FileSystemException(DIRECTORY, null, "Too many open files"), "Too many open files");
        assertSays(new AccessDeniedException(DIRECTORY), "AccessDeniedException");
        assertSays(new UncheckedIOException(new AccessDeniedException(DIRECTORY)), "UncheckedIOException");
    }

    private static void assertSays(Throwable cause, String reason) {
        JournalMonitor monitor = new JournalMonitor(Path.of(DIRECTORY));
        try (Warnings warnings = Warnings.open()) {
            monitor.failed(cause);

            assertThat(monitor.failure()).contains("The journal of this member cannot be written: " + reason);
            assertThat(warnings.with("cannot keep its state in " + Path.of(DIRECTORY)))
                    .hasSize(1);
        }
    }
}
