package dev.carabiner.internal.holder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DefaultHolderTest {
    @Test
    void of_prefersTheKernel_thenTheEnvironment_thenAnIpAddress(@TempDir Path directory) throws IOException {
        Path kernel = Files.writeString(directory.resolve("hostname"), "orders-7\n");
        Path missing = directory.resolve("missing");

        assertThat(DefaultHolder.of(kernel, Map.of("HOSTNAME", "stale"), 42)).isEqualTo("orders-7:42");
        assertThat(DefaultHolder.of(missing, Map.of("COMPUTERNAME", "DESK"), 42))
                .isEqualTo("DESK:42");
        assertThat(DefaultHolder.of(missing, Map.of("HOSTNAME", " "), 42)).matches("([0-9.]+|localhost):42");
    }

    @Test
    void of_aNameThatNoMemberWouldTake_isCutAndKeepsTheProcessId(@TempDir Path directory) {
        String holder = DefaultHolder.of(directory.resolve("missing"), Map.of("HOSTNAME", "h\t".repeat(300)), 42);

        assertThat(holder).isEqualTo("h".repeat(253) + ":42");
    }
}
