package dev.carabiner.internal.cli;

import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ChildProcess;
import dev.carabiner.Platform;
import dev.carabiner.TestJvm;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCommandIT {
    private static final Duration START_TIMEOUT = TestJvm.TIMEOUT;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);
    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;
    private static final String DRAINED = "{\"name\":\"second\",\"drained\":true}";

    private final Map<String, String> environment = Map.of("CARABINER_CLUSTER_NAME", "node-it-" + UUID.randomUUID());

    @TempDir
    private Path directory;

    @Test
    void node_secondWithoutFlags_joinsTheFirst_andBothStopInOrder() throws InterruptedException {
        try (ChildProcess first = node();
                ChildProcess second = nodeAfter(first, "members=1")) {
            second.awaitStart(START_TIMEOUT);
            // On a busy machine, the second may be ready before the two have met.
            awaitUntil(
                    "both members in the ring",
                    START_TIMEOUT,
                    () -> second.err().stream().anyMatch(line -> line.matches(".* members now: \\S+, \\S+")));

            second.terminate();
            first.terminate();

            assertThat(second.awaitExit(STOP_TIMEOUT)).isZero();
            assertThat(first.awaitExit(STOP_TIMEOUT)).isZero();
            assertThat(first.out())
                    .singleElement()
                    .asString()
                    .matches("carabiner ready name=node-1 http=http://127\\.0\\.0\\.1:\\d+"
                            + " cluster=127\\.0\\.0\\.1:\\d+ members=1");
            assertThat(second.err()).anyMatch(line -> line.endsWith("so this one does not vote"));
            assertThat(first.err())
                    .anyMatch(line -> line.equals("carabiner: stopping"))
                    .noneMatch(line -> line.contains("drained"));
        }
    }

    @Test
    void node_drainedWhileItsOutputIsStalled_leavesAndExitsWithZero() throws Exception {
        Platform.assumeLinux("a pipe that is open at both ends, and /proc");
        try (ChildProcess first = node("--name", "first");
                ChildProcess second = stalledNodeAfter(first, "second")) {
            awaitUntil(
                    "its ready line",
                    START_TIMEOUT,
                    () -> TerminalShell.waitsToWrite(second.process().toHandle()));
            String http = first.readyField("http");

            String drain = http + "/v1/members/second/drain";
            HttpResponse<String> answer = postUntilNot(NOT_FOUND, drain); // The first may not see the second yet.
            if (answer.statusCode() == UNAVAILABLE) {
                // The drain took over 5 s. A repeated request waits for the same drain, or finds that
                // the member is gone.
                assertThat(postUntilNot(UNAVAILABLE, drain))
                        .satisfiesAnyOf(
                                again -> assertThat(again.body()).isEqualTo(DRAINED),
                                again -> assertThat(again.statusCode()).isEqualTo(NOT_FOUND));
            } else {
                assertThat(answer.body()).isEqualTo(DRAINED);
            }
            assertThat(second.awaitExit(STOP_TIMEOUT)).isZero();
            assertThat(second.err()).anyMatch(line -> line.startsWith("carabiner: drained"));
        }
    }

    private ChildProcess stalledNodeAfter(ChildProcess first, String name) throws InterruptedException {
        first.awaitStart(START_TIMEOUT);
        String script = "cd \"$0\"; " + TerminalShell.FULL_PIPE + "exec \"$@\" >&7";
        List<String> launcher = List.of("sh", "-c", script, directory.toString());
        return ChildProcess.startUnder(launcher, directory, environment, "node", "--name", name);
    }

    @Test
    void node_portTaken_failsWithOneClearLine() throws InterruptedException, IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ChildProcess node = node("--port", Integer.toString(taken.getLocalPort()))) {
            assertThat(node.awaitExit(START_TIMEOUT)).isEqualTo(1);
            assertThatThrownBy(() -> node.awaitStart(Duration.ZERO)).hasCauseInstanceOf(BindException.class);
            assertThat(node.out()).isEmpty();
            assertThat(node.err())
                    .anyMatch(line -> line.startsWith("carabiner: port: " + taken.getLocalPort() + " on 127.0.0.1"))
                    .noneMatch(line -> line.startsWith("\tat "));
        }
    }

    @Test
    void node_clusterPortTaken_failsWithOneClearLine() throws InterruptedException, IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ChildProcess node = node("--cluster-port", Integer.toString(taken.getLocalPort()))) {
            assertThat(node.awaitExit(START_TIMEOUT)).isEqualTo(1);
            assertThat(node.err())
                    .anyMatch(line -> line.startsWith("carabiner: cluster.port: " + taken.getLocalPort()))
                    .noneMatch(line -> line.startsWith("\tat "));
        }
    }

    @Test
    void node_waitingForOthers_saysSoAndStopsInOrder() throws InterruptedException {
        try (ChildProcess node = node("--raft", "3", "--cluster-port", "0", "--mesh-port", "0")) {
            node.awaitError("waiting for 3 members, 1 here", START_TIMEOUT);

            node.terminate();

            assertThat(node.awaitExit(STOP_TIMEOUT)).isZero();
            assertThat(node.out()).isEmpty();
        }
    }

    @Test
    void node_badSetting_isUsage() throws InterruptedException {
        try (ChildProcess node = node("--raft", "2")) {
            assertThat(node.awaitExit(START_TIMEOUT)).isEqualTo(64);
            assertThat(node.err()).singleElement().asString().startsWith("carabiner: cluster.raft: 2 (expected: ");
        }
    }

    @Test
    void node_certificateMissing_isUsageNamingKeyAndPath() throws Exception {
        Path file =
                Files.writeString(directory.resolve("tls.yaml"), "http: {tls: {certificate: none.pem, key: none.key}}");
        try (ChildProcess node = node("--config", file.toString())) {
            assertThat(node.awaitExit(START_TIMEOUT)).isEqualTo(64);
            assertThat(node.out()).isEmpty();
            assertThat(node.err())
                    .contains("carabiner: http.tls.certificate: none.pem (expected: a readable file)")
                    .noneMatch(line -> line.startsWith("\tat "));
        }
    }

    /** Repeats a request for as long as it is answered with this status. */
    private static HttpResponse<String> postUntilNot(int status, String url) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
        HttpResponse<String> answer = post(url);
        while (answer.statusCode() == status && System.nanoTime() - deadline < 0) {
            Thread.sleep(50); // Wait as a client would, rather than ask again at once.
            answer = post(url);
        }
        return answer;
    }

    private static HttpResponse<String> post(String url) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(url))
                                .POST(HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    private ChildProcess node(String... flags) {
        String[] args = new String[flags.length + 1];
        args[0] = "node";
        System.arraycopy(flags, 0, args, 1, flags.length);
        return ChildProcess.start(directory, environment, args);
    }

    private ChildProcess nodeAfter(ChildProcess first, String ready, String... flags) throws InterruptedException {
        first.awaitStart(START_TIMEOUT);
        first.awaitLine(line -> line.endsWith(ready), START_TIMEOUT);
        return node(flags);
    }
}
