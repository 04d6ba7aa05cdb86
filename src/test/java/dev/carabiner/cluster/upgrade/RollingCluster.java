package dev.carabiner.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.HttpMember;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.Locks;
import dev.carabiner.Platform;
import dev.carabiner.ReleasedJar;
import dev.carabiner.StandingLease;
import dev.carabiner.TestJvm;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.base.binary.Format;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;

/** Member processes on loopback, each of which runs a release or this build. */
public final class RollingCluster implements AutoCloseable {
    static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    /** In place of the jar of a release: the classes of this build. */
    public static final Optional<Path> THIS = Optional.empty();

    private static final Duration FORMAT_DELAY = Duration.ofSeconds(5);
    private static final int WORKERS = 3;

    /** Outlasts a stall of the machine, but not the time to live of a lease that was left behind. */
    private static final LockOptions WORK = LockOptions.defaults().waitingFor(Duration.ofSeconds(25));

    private final Vertx vertx;
    private final Path folder;
    private final String name = "test-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(12));
    private final List<ChildProcess> members = new ArrayList<>();
    private final Set<Integer> durable = new HashSet<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private Optional<Class<?>> program = Optional.empty();
    private int voters;
    private Duration formatDelay = FORMAT_DELAY;

    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger cycles = new AtomicInteger();
    private volatile boolean working = true;

    /** @param folder takes the data directories and the output of the members */
    public RollingCluster(Vertx vertx, Path folder) {
        this.vertx = vertx;
        this.folder = folder;
    }

    public static Optional<Path> release(ReleasedJar jar) {
        return Optional.of(jar.path());
    }

    /** Members that start from now on run this program instead of {@code node}, with the folder as its argument. */
    public void run(Class<?> other) {
        program = Optional.of(other);
    }

    /** Gives these members a data directory, from their next start on. */
    public void giveDirectories(Integer... indexes) {
        durable.addAll(List.of(indexes));
    }

    /** Members that start from now on do not switch the cluster to a newer format. */
    public void preventSwitch() {
        formatDelay = Duration.ofHours(1);
    }

    public void allowSwitch() {
        formatDelay = FORMAT_DELAY;
    }

    /** Starts the members, which all vote, and acquires a lease. */
    public StandingLease form(int size, Optional<Path> jar) throws InterruptedException {
        Platform.assumeSignals();
        voters = size;
        for (int i = 0; i < voters; i++) {
            members.add(start(i, jar));
        }
        for (ChildProcess member : members) {
            member.awaitStart(START_TIMEOUT);
        }
        return StandingLease.acquire(member(0), "standing");
    }

    /** Replaces each member in turn, and asserts before each step that the cluster writes this format. */
    public void roll(Optional<Path> jar, int format) throws InterruptedException {
        for (int i = 0; i < voters; i++) {
            assertThat(format()).isEqualTo(format);
            replace(i, jar);
        }
    }

    public void awaitNewestFormat() {
        TestCluster.awaitUntil("the new format", Duration.ofSeconds(60), () -> format() == Format.NEWEST);
    }

    /** Stops each member only after the one before it has exited. */
    public void stopInTurn(Consumer<ChildProcess> stop) throws InterruptedException {
        for (ChildProcess member : members) {
            stop.accept(member);
            int unused = member.awaitExit(START_TIMEOUT);
        }
    }

    /** Stops all members at once, and starts them again from this jar. */
    void restartAll(Consumer<ChildProcess> stop, Optional<Path> jar) throws InterruptedException {
        members.forEach(stop);
        for (ChildProcess member : members) {
            int unused = member.awaitExit(START_TIMEOUT);
        }
        for (int i = 0; i < voters; i++) {
            members.set(i, start(i, jar));
        }
        for (ChildProcess member : members) {
            awaitReady(member);
        }
        awaitWhole(0);
    }

    /**
     * Restarts all members on this build, writes leases, kills the members, and asserts that the release
     * finds the leases. No old member is there to hold the format back, and the kill leaves the entries
     * in the journals.
     */
    void assertAllRollBack(ReleasedJar jar) throws InterruptedException {
        preventSwitch();
        restartAll(ChildProcess::terminate, THIS);
        StandingLease written = StandingLease.acquire(member(1), "written");
        StandingLease.acquire(member(1), "passed-on").assertSucceededAt(member(1));
        assertThat(format()).isEqualTo(jar.format());

        allowSwitch();
        restartAll(ChildProcess::close, release(jar));

        HttpMember old = member(2);
        written.assertHeldAt(old);
        written.assertSucceededAt(old);
        assertThat(HttpMember.settled(() -> old.post("passed-on", "renew", "successor"))
                        .getLong("token"))
                .isPositive();
    }

    /** Asserts that no request of a client fails during the upgrade, and that its lease and its wait survive. */
    public void whileAClientWorks(Executable upgrade) throws Throwable {
        CarabinerClient client =
                TestCluster.await(CarabinerClient.connect(vertx, ClientOptions.of(url(0), url(1), url(2))));
        LockOptions patient = LockOptions.defaults().waitingFor(Duration.ofMinutes(30));
        Lease kept = TestCluster.await(client.locks().acquire("kept", patient));
        Future<Lease> next = client.locks().acquire("kept", patient);
        for (int worker = 0; worker < WORKERS; worker++) {
            work(client.locks(), worker, 0);
        }

        upgrade.execute();

        int done = cycles.get();
        TestCluster.awaitUntil("work after the upgrade", () -> cycles.get() > done + 100);
        working = false;
        assertThat(failures).isEmpty();
        assertThat(kept.lost().isComplete()).isFalse();
        assertThat(next.isComplete()).isFalse();
        TestCluster.await(kept.release());
        assertThat(TestCluster.await(next).token()).isGreaterThan(kept.token());

        TestCluster.await(client.close());
    }

    /** Starts a fourth member, of this build and with a data directory. The caller closes it. */
    ChildProcess startFurtherMember() {
        giveDirectories(3);
        return start(3, THIS);
    }

    public HttpMember member(int i) {
        return new HttpMember(url(i));
    }

    String name() {
        return name;
    }

    int meshPort(int i) {
        return ports.get(i);
    }

    @Override
    public void close() {
        members.forEach(ChildProcess::close);
    }

    /** Acquires and releases one lock after the other. */
    private void work(Locks locks, int worker, int cycle) {
        if (working) {
            locks.acquire("work/" + worker + "/" + cycle, WORK)
                    .compose(Lease::release)
                    .onFailure(failure -> failures.add(worker + "/" + cycle + ": " + failure))
                    .onComplete(done -> {
                        cycles.incrementAndGet();
                        vertx.setTimer(20, later -> work(locks, worker, cycle + 1));
                    });
        }
    }

    /** Stops a member gracefully, starts it again from this jar, and waits until the cluster is whole. */
    void replace(int i, Optional<Path> jar) throws InterruptedException {
        members.get(i).terminate();
        assertThat(members.get(i).awaitExit(START_TIMEOUT)).isZero();
        members.set(i, start(i, jar));
        awaitReady(members.get(i));
        awaitWhole(i);
    }

    private void awaitWhole(int i) {
        TestCluster.awaitUntil(
                "a whole cluster",
                () -> cluster(i).getJsonObject("raft").getString("state").startsWith("whole"));
    }

    private static void awaitReady(ChildProcess member) throws InterruptedException {
        member.awaitLine(line -> line.startsWith("carabiner ready "), START_TIMEOUT);
    }

    private ChildProcess start(int i, Optional<Path> jar) {
        Map<String, String> environment = new HashMap<>(Map.of(
                "CARABINER_NAME",
                "node-" + i,
                "CARABINER_CLUSTER_NAME",
                name,
                "JAVA_TOOL_OPTIONS",
                "-Dcarabiner.test.formatDelayMillis=" + formatDelay.toMillis(),
                "CARABINER_CLUSTER_RAFT",
                voters == 1 ? "auto" : "3",
                "CARABINER_CLUSTER_MESH_PORT",
                ports.get(i).toString(),
                "CARABINER_CLUSTER_PORT",
                ports.get(4 + i).toString(),
                "CARABINER_HTTP_PORT",
                ports.get(8 + i).toString()));
        environment.put(
                "CARABINER_CLUSTER_JOIN",
                IntStream.range(0, voters)
                        .mapToObj(n -> "127.0.0.1:" + ports.get(n))
                        .collect(Collectors.joining(",")));
        if (durable.contains(i)) {
            environment.put("CARABINER_DATA_DIR", folder.resolve("node-" + i).toString());
        }
        if (program.isPresent()) {
            List<String> words = TestJvm.java(
                    jar.map(release -> release + File.pathSeparator).orElse("")
                            + System.getProperty("java.class.path"));
            words.addAll(List.of(program.get().getName(), folder.toString()));
            ProcessBuilder command = new ProcessBuilder(words);
            command.environment().putAll(environment);
            return ChildProcess.start(folder, command);
        }
        return jar.map(release -> ChildProcess.startRelease(release, folder, environment, "node"))
                .orElseGet(() -> ChildProcess.start(folder, environment, "node"));
    }

    String url(int i) {
        return "http://127.0.0.1:" + ports.get(8 + i);
    }

    private JsonObject cluster(int i) {
        try {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create(url(i) + "/v1/cluster")).build();
            return new JsonObject(http.send(request, BodyHandlers.ofString()).body());
        } catch (IOException | InterruptedException failure) {
            throw new AssertionError(failure);
        }
    }

    int format() {
        return cluster(0).getInteger("format");
    }
}
