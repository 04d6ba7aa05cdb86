package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.carabiner.ChildProcess;
import dev.carabiner.HttpMember;
import dev.carabiner.build.Programs;
import dev.carabiner.cluster.TestCluster;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A {@code node --data-dir} that is a cluster by itself, on new ports at each start. */
record SingleNode(ChildProcess process) implements AutoCloseable {
    static final String CLUSTER = "single";
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** @param folder for the output of the process */
    static SingleNode start(Path folder, Path directory) {
        return start(List.of(), folder, directory, Map.of());
    }

    /** @param launcher the words of a program that turns into the command, and so keeps its process id */
    static SingleNode start(List<String> launcher, Path folder, Path directory, Map<String, String> variables) {
        int port = TestCluster.freePorts(1).remove();
        Map<String, String> environment = new HashMap<>(Map.of(
                "CARABINER_CLUSTER_NAME",
                CLUSTER,
                "CARABINER_CLUSTER_JOIN",
                "127.0.0.1:" + port,
                "CARABINER_CLUSTER_MESH_PORT",
                Integer.toString(port),
                "CARABINER_CLUSTER_PORT",
                "0",
                "CARABINER_HTTP_PORT",
                "0"));
        environment.putAll(variables);
        return new SingleNode(
                ChildProcess.startUnder(launcher, folder, environment, "node", "--data-dir", directory.toString()));
    }

    /** Ends the test unless this launcher can run a program here. */
    static void assumeWorks(List<String> launcher, String need) throws InterruptedException {
        Programs.require(launcher.get(0));
        boolean works;
        try {
            works = new ProcessBuilder(Stream.concat(launcher.stream(), Stream.of("true"))
                                    .toList())
                            .redirectError(Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException missing) {
            works = false;
        }
        assumeTrue(works, "needs " + need);
    }

    /** Waits until the member is ready. */
    HttpMember http() throws InterruptedException {
        return new HttpMember(ready("http"));
    }

    /** Waits until the member is ready. */
    String name() throws InterruptedException {
        return ready("name");
    }

    private String ready(String field) throws InterruptedException {
        process.awaitLine(line -> line.startsWith("carabiner ready "), TIMEOUT);
        return process.readyField(field);
    }

    /** Waits for the process to fail, and returns the one line in which it says why. */
    String refusal() throws InterruptedException {
        assertThat(process.awaitExit(TIMEOUT)).as("%s", process.err()).isEqualTo(1);
        assertThat(process.out()).isEmpty();
        List<String> lines = process.complaints();
        assertThat(lines).hasSize(1);
        return lines.get(0);
    }

    /** Ends the process as {@code kill -9} does, and waits for that. */
    @Override
    public void close() {
        process.close();
        TestCluster.awaitUntil("the end of the process", () -> !process.isAlive());
    }
}
