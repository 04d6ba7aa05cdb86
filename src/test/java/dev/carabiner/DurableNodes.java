package dev.carabiner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three {@code node} processes of one cluster, {@code n0} to {@code n2}, each with a data directory. */
public final class DurableNodes implements AutoCloseable {
    public static final int COUNT = 3;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path folder;
    private final String cluster = "test-" + UUID.randomUUID();
    private final Map<Integer, ChildProcess> processes = new HashMap<>();
    private List<Integer> ports = List.copyOf(TestCluster.freePorts(2 * COUNT));
    private List<Integer> listed = List.copyOf(ports.subList(0, COUNT));

    public DurableNodes(Path folder) {
        this.folder = folder;
    }

    /** Starts these members, and does not wait for them. */
    public void start(int... members) {
        String join = listed.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        for (int i : members) {
            Map<String, String> environment = Map.of(
                    "CARABINER_CLUSTER_NAME", cluster,
                    "CARABINER_CLUSTER_JOIN", join,
                    "CARABINER_DATA_DIR", folder.resolve("n" + i).toString());
            String command = "node --name n%d --raft 3 --cluster-port 0 --mesh-port %d --port %d"
                    .formatted(i, ports.get(i), ports.get(COUNT + i));
            processes.put(i, ChildProcess.start(folder, environment, command.split(" ", -1)));
        }
    }

    /** Gives all members other ports from their next start on. {@code cluster.join} then lists only this one. */
    public void moveListingOnly(int member) {
        ports = List.copyOf(TestCluster.freePorts(2 * COUNT));
        listed = List.of(ports.get(member));
    }

    /** Waits until all are ready, and say that all voters are present. */
    public void awaitWhole() throws InterruptedException {
        for (ChildProcess process : processes.values()) {
            process.awaitLine(line -> line.startsWith("carabiner ready "), TIMEOUT);
        }
        TestCluster.awaitUntil(
                "a whole cluster",
                TIMEOUT,
                () -> IntStream.range(0, COUNT)
                        .allMatch(i -> at(i).raft().getString("state").startsWith("whole")));
    }

    /** Waits until these members are ready, and serve without the third. */
    public void awaitServing(int... members) throws InterruptedException {
        for (int i : members) {
            process(i).awaitLine(line -> line.startsWith("carabiner ready "), TIMEOUT);
            TestCluster.awaitUntil(
                    "service at n" + i,
                    TIMEOUT,
                    () -> at(i).raft().getString("state").startsWith("degraded"));
        }
    }

    /** Ends these members at once, as {@code kill -9} does. */
    public void kill(int... members) throws InterruptedException {
        IntStream.of(members).mapToObj(this::process).forEach(ChildProcess::close);
        for (int i : members) {
            assertThat(process(i).awaitExit(TIMEOUT)).isNotZero();
        }
    }

    /** Stops a member in order, and waits for that. */
    public void stop(int member) throws InterruptedException {
        process(member).terminate();
        assertThat(process(member).awaitExit(TIMEOUT))
                .as("%s", process(member).err())
                .isZero();
    }

    /** Returns the member that leads, as {@code n0} knows. Even a whole cluster has none while it changes leaders. */
    public int leader() {
        JsonObject said = new JsonObject();
        TestCluster.awaitUntil(
                "a leader", TIMEOUT, () -> said.mergeIn(at(0).raft()).containsKey("leader"));
        return Integer.parseInt(said.getString("leader").substring(1));
    }

    public Duration processorTime(int member) {
        return Objects.requireNonNull(processes.get(member))
                .process()
                .info()
                .totalCpuDuration()
                .orElseThrow();
    }

    public HttpMember at(int member) {
        return new HttpMember("http://127.0.0.1:" + ports.get(COUNT + member));
    }

    public ChildProcess process(int member) {
        return Objects.requireNonNull(processes.get(member), "never started");
    }

    @Override
    public void close() {
        processes.values().forEach(ChildProcess::close);
    }
}
