package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.SharedMembers;
import dev.carabiner.TestJvm;
import dev.carabiner.ThreeMembers;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@link BlockingClient} in a process that has no other Vert.x. */
@ExtendWith({VertxExtension.class, SharedMembers.class})
final class BlockingClientIT {
    @Test
    void client_closedOrNeverConnected_leavesNoThreadOfItsOwnAndNoFile(
            Vertx vertx, ThreeMembers cluster, @TempDir Path home) throws Exception {
        FakeMember refusing = new FakeMember(vertx);
        refusing.refuse(401);
        FakeMember down = new FakeMember(vertx);
        down.refuse(503);
        Path files = Files.createDirectory(home.resolve("files"));
        Path output = home.resolve("output");
        List<String> command = TestJvm.java(TestJvm.programAndTests());
        command.addAll(
                List.of("-Djava.io.tmpdir=" + files, "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2"));
        command.addAll(
                List.of(PlainApplication.class.getName(), cluster.member(0).http(), refusing.url(), down.url()));

        Process process = new ProcessBuilder(command)
                .directory(files.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES))
                    .as(Files.readString(output))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(Files.readAllLines(output))
                .as(Files.readString(output))
                .containsSubsequence(
                        "lost: EXPIRED",
                        "close: lost",
                        "closed, left: []",
                        "unauthenticated, left: []",
                        "unavailable, left: []",
                        "unavailable, left: []",
                        "interrupted: true",
                        "tasks of the common pool: 20");
    }
}
