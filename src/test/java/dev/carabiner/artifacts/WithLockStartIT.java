package dev.carabiner.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ConsumerProcess;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks at the start, on the bytecode of Kotlin and the classes of Spring Data Redis. */
@ExtendWith(SharedMembers.class)
final class WithLockStartIT {
    private final String members;

    @TempDir
    private Path folder;

    WithLockStartIT(ThreeMembers cluster) {
        members = "--carabiner.client.members=" + cluster.urls().get(0);
    }

    @Test
    void kotlinApplication_takesItsLocks_andDoesNotStartWithACallOnThis() {
        try (ConsumerProcess kotlin = ConsumerProcess.start(folder, "kotlin", "kotlin", "app.ApplicationKt", members)) {
            kotlin.await(Pattern.compile("(?m)^done$"));

            assertThat(kotlin.text().lines().filter(line -> line.startsWith("billed ")))
                    .containsExactly("billed 10 under orders/1", "billed 10 under orders/1", "billed 5 under orders/2");
            assertThat(kotlin.text().lines().filter(line -> line.startsWith("start of ")))
                    .hasSize(6)
                    .allMatch(line -> line.matches(".*(Locked.bill: run calls it on this|returns Sequence).*"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            direct                      | Billing.bill: Redis would be written after the unlock
            layered                     | Checkout, which uses bean .*Store: Redis would be written after the unlock
            direct,layered,immediate    | Started Application
            """)
    void redisCache_startsOnlyWithImmediateWrites(String active, String outcome) {
        String profiles = "--spring.profiles.active=" + active;
        try (ConsumerProcess application =
                ConsumerProcess.start(folder, "redis-cache", "redis-cache", "app.Application", members, profiles)) {
            application.await(Pattern.compile(outcome));
        }
    }
}
