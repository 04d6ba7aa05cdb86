package dev.carabiner.campaigns.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.HttpMember;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.cli.Main;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The processes of one run: three fresh members, {@code n0} to {@code n2}, and the applications. */
final class Processes implements AutoCloseable {
    /** Longer than any call of an application takes to fail. */
    static final Duration TIMEOUT = Application.WAIT.plusSeconds(40);

    /** A step may be 100,000 calls. Their speed is not what the campaign judges. */
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(10);

    private final Setup setup;
    private final String cluster = "crowd-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(6));
    private final Map<String, ChildProcess> running = new TreeMap<>();

    Processes(Setup setup) {
        this.setup = setup;
    }

    /** Starts the members and the crowd side by side, and waits until the cluster is whole. */
    void start() throws IOException, InterruptedException {
        for (int i = 0; i < 3; i++) {
            startMember(i);
        }
        launch("crowd", List.of("-Xmx2g", Crowd.class.getName(), setup.load().name(), String.valueOf(setup.size())));
        for (int i = 0; i < 3; i++) {
            member(i).awaitStart(TIMEOUT);
        }
        awaitWhole();
    }

    void startMember(int i) throws IOException {
        List<String> words = new ArrayList<>(List.of(setup.load().heapFlag(), Main.class.getName(), "node"));
        words.addAll(List.of(
                "--name",
                "n" + i,
                "--data-dir",
                setup.directories().resolve(cluster + "-n" + i).toString()));
        words.addAll(List.of(
                "--mesh-port",
                ports.get(i).toString(),
                "--port",
                ports.get(3 + i).toString()));
        launch("n" + i, words);
    }

    void startBystander() throws IOException {
        launch("bystander", List.of("-Xmx256m", Bystander.class.getName()));
    }

    /** Returns the processes by name, without those that were ended on purpose. */
    Map<String, ChildProcess> running() {
        return Collections.unmodifiableMap(running);
    }

    ChildProcess named(String name) {
        return Optional.ofNullable(running.get(name)).orElseThrow();
    }

    ChildProcess member(int i) {
        return named("n" + i);
    }

    /** Sends a member a signal that ends it, and waits for that. */
    void end(int i, String signal) throws IOException, InterruptedException {
        member(i).signal(signal);
        assertThat(member(i).awaitExit(TIMEOUT)).as("the exit status").isEqualTo(signal.equals("KILL") ? 137 : 0);
        running.remove("n" + i);
    }

    void pause(int i, Duration time) throws IOException, InterruptedException {
        member(i).signal("STOP");
        Thread.sleep(time.toMillis());
        member(i).signal("CONT");
        awaitWhole();
    }

    void awaitWhole() {
        TestCluster.awaitUntil(
                "a whole cluster",
                TIMEOUT,
                () -> IntStream.range(0, 3)
                        .allMatch(i -> raft(i).getString("state", "").startsWith("whole")));
    }

    /** Waits until a running member leads, and returns it. */
    int awaitLeader() {
        int asked = running.containsKey("n0") ? 0 : 1;
        JsonObject said = new JsonObject();
        TestCluster.awaitUntil(
                "a leader",
                TIMEOUT,
                () -> running.containsKey(said.mergeIn(raft(asked)).getString("leader", "")));
        return Integer.parseInt(said.getString("leader").substring(1));
    }

    /** Has these applications take a step side by side, and waits for them. */
    void take(String step, int leader, String... applications) throws IOException, InterruptedException {
        begin(step, leader, applications);
        for (String name : applications) {
            named(name).awaitLine(("done " + step)::equals, STEP_TIMEOUT);
        }
    }

    /** The same without the wait. */
    void begin(String step, int leader, String... applications) throws IOException {
        String line = IntStream.rangeClosed(1, 3)
                .mapToObj(i -> " " + ports.get(3 + (leader + i) % 3))
                .collect(Collectors.joining("", step, "\n"));
        for (String name : applications) {
            OutputStream in = named(name).process().getOutputStream();
            in.write(line.getBytes(StandardCharsets.UTF_8));
            in.flush();
        }
    }

    /** Returns the last state that an application printed. */
    Optional<JsonObject> state(String application) {
        return Stream.ofNullable(running.get(application))
                .flatMap(process -> process.out().stream())
                .filter(line -> line.startsWith("{"))
                .reduce((older, newer) -> newer)
                .map(JsonObject::new);
    }

    /** Returns the heap of a member after a full collection. The histogram stays with the logs. */
    long liveMebibytes(int i) throws IOException, InterruptedException {
        member(i).assertRuns();
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        ProcessBuilder command =
                new ProcessBuilder(jcmd, String.valueOf(member(i).process().pid()), "GC.class_histogram");
        try (ChildProcess histogram =
                ChildProcess.start(Files.createDirectories(setup.logs().resolve("heap")), command)) {
            assertThat(histogram.awaitExit(TIMEOUT))
                    .as("the exit status of jcmd")
                    .isZero();
            String total = histogram.out().stream()
                    .filter(line -> line.startsWith("Total"))
                    .findFirst()
                    .orElseThrow();
            return Long.parseLong(total.split(" +", -1)[2]) >> 20;
        }
    }

    @Override
    public void close() {
        running.values().forEach(ChildProcess::close);
        running.values().forEach(child -> child.process().onExit().join());
    }

    private JsonObject raft(int i) {
        return Optional.ofNullable(new HttpMember("http://127.0.0.1:" + ports.get(3 + i)).raft())
                .orElseGet(JsonObject::new);
    }

    private void launch(String name, List<String> words) throws IOException {
        Path folder = Files.createDirectories(setup.logs().resolve(name));
        List<String> command = TestJvm.java();
        command.removeAll(TestJvm.tuning());
        command.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-cp", classPath()));
        command.addAll(setup.load().compilerFlags());
        command.addAll(Setup.words("jvm", " "));
        command.addAll(words);
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(key -> key.startsWith("CARABINER_") || key.equals("JAVA_TOOL_OPTIONS"));
        environment.putAll(setup.load().environment());
        environment.put("CARABINER_CLUSTER_NAME", cluster);
        environment.put("CARABINER_CLUSTER_RAFT", "3");
        environment.put("CARABINER_CLUSTER_PORT", "0");
        environment.put(
                "CARABINER_CLUSTER_JOIN",
                ports.stream().limit(3).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
        running.put(name, ChildProcess.start(folder, builder));
    }

    private String classPath() {
        return Stream.of(setup.jar(), Path.of("target", "test-classes"))
                .map(entry -> entry.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
