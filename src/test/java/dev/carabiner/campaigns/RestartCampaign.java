package dev.carabiner.campaigns;

import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Restarts three processes with embedded members in turn, with SIGTERM, each while it works under
 * a lock. {@code -Dcarabiner.restarts=N} sets how often; the default is 20.
 */
final class RestartCampaign {
    private static final Duration BOUND = Duration.ofSeconds(90);

    private final String cluster = "test-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(3));
    private final Process[] members = new Process[3];

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void restarts_inTurn_neverLetWorkOverlap() throws Exception {
        Platform.assumeSignals();
        Path directory = Files.createTempDirectory(Path.of("target"), "restarts");
        Path file = Files.createFile(directory.resolve("events"));
        try {
            for (int i = 0; i < members.length; i++) {
                start(i, file);
            }
            for (int i = 0; i < members.length; i++) {
                await(file, 0, "ready m" + i);
            }
            for (int restart = 0; restart < Integer.getInteger("carabiner.restarts", 20); restart++) {
                int next = restart % members.length;
                await(file, lines(file).size(), "work begins m" + next);
                int before = stop(next, file);
                start(next, file);
                await(file, before, "ready m" + next);
            }
        } finally {
            for (Process member : members) {
                if (member != null) {
                    member.destroyForcibly().waitFor();
                }
            }
        }

        List<String> events = lines(file);
        assertThat(events).as("in " + file).noneMatch(event -> event.startsWith("lost"));
        assertInTurns(events, "work");
        assertInTurns(events, "singleton");
    }

    private void start(int index, Path file) throws IOException {
        List<String> command = TestJvm.java(System.getProperty("java.class.path"));
        command.addAll(List.of(
                WorkingMember.class.getName(),
                file.toString(),
                "name=m" + index,
                "cluster.name=" + cluster,
                "cluster.raft=3",
                "data.dir=" + file.resolveSibling("m" + index + "-data"),
                "cluster.port=0",
                "cluster.meshPort=" + ports.get(index),
                "cluster.join="
                        + ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")),
                "http.port=none"));
        members[index] = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        file.resolveSibling("m" + index + ".log").toFile()))
                .start();
    }

    /** Returns how many events there were when the process had ended. */
    private int stop(int index, Path file) throws InterruptedException {
        members[index].destroy();
        assertThat(members[index].waitFor(BOUND.toSeconds(), TimeUnit.SECONDS))
                .as("m" + index + " has ended")
                .isTrue();
        return lines(file).size();
    }

    private static void await(Path file, int after, String event) {
        awaitUntil(event + " in " + file, BOUND, () -> lines(file).lastIndexOf(event) >= after);
    }

    /** Each beginning is followed by its own end, and by nothing else of its kind. */
    private static void assertInTurns(List<String> events, String kind) {
        List<String> own =
                events.stream().filter(event -> event.startsWith(kind)).toList();
        assertThat(own).hasSizeGreaterThan(2);
        for (int i = 0; i + 1 < own.size(); i += 2) {
            assertThat(own.get(i)).startsWith(kind + " begins");
            assertThat(own.get(i + 1))
                    .as(kind + " number " + i / 2)
                    .isEqualTo(own.get(i).replace("begins", "ends"));
        }
        System.out.println(kind + ": " + own.size() / 2 + " turns without an overlap");
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
