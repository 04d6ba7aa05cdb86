package dev.carabiner.campaigns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.HttpMember;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.Locks;
import dev.carabiner.Platform;
import dev.carabiner.StandingLease;
import dev.carabiner.TestJvm;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.function.Executable;

/** Three durable voters on loopback. Each is a {@link RollingApplication} on a release or on this build. */
final class RollingCluster implements AutoCloseable {
    /** In place of the jar of a release: the classes of this build. */
    static final Optional<Path> THIS = Optional.empty();

    private static final int VOTERS = 3;
    private static final int WORKERS = 3;

    /** Outlasts a stall of the machine, but not the time to live of a lease that was left behind. */
    private static final LockOptions WORK = LockOptions.defaults().waitingFor(Duration.ofSeconds(25));

    private final Vertx vertx;
    private final Path folder;
    private final String name = "test-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(3 * VOTERS));
    private final List<ChildProcess> members = new ArrayList<>();

    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger cycles = new AtomicInteger();
    private volatile boolean working = true;

    /** @param folder takes the data directories and the output of the members */
    RollingCluster(Vertx vertx, Path folder) {
        this.vertx = vertx;
        this.folder = folder;
    }

    /** Starts the members, and acquires a lease. */
    StandingLease form(Optional<Path> jar) throws InterruptedException {
        Platform.assumeSignals();
        for (int i = 0; i < VOTERS; i++) {
            members.add(start(i, jar));
        }
        for (ChildProcess member : members) {
            member.awaitStart(TestJvm.TIMEOUT);
        }
        return StandingLease.acquire(member(0), "standing");
    }

    /** Stops each member in turn gracefully, starts it again from this jar, and waits until the cluster is whole. */
    void roll(Optional<Path> jar) throws InterruptedException {
        for (int i = 0; i < VOTERS; i++) {
            members.get(i).terminate();
            assertThat(members.get(i).awaitExit(TestJvm.TIMEOUT)).isZero();
            members.set(i, start(i, jar));
            members.get(i).awaitLine(line -> line.startsWith("carabiner ready "), TestJvm.TIMEOUT);
            HttpMember started = member(i);
            TestCluster.awaitUntil("a whole cluster", () -> isWhole(started));
        }
    }

    /** Asserts that no request of a client fails during the upgrade, and that its lease and its wait survive. */
    void whileAClientWorks(Executable upgrade) throws Throwable {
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

    HttpMember member(int i) {
        return new HttpMember(url(i));
    }

    @Override
    public void close() {
        members.forEach(ChildProcess::close);
        members.forEach(member -> member.process().onExit().join());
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

    private static boolean isWhole(HttpMember member) {
        JsonObject raft = member.raft();
        return raft != null && raft.getString("state").startsWith("whole");
    }

    private ChildProcess start(int i, Optional<Path> jar) {
        // A release gets no class of this build, which could stand in for one that it lacks.
        List<String> words =
                TestJvm.java(jar.map(release -> release + File.pathSeparator + Path.of("target", "test-classes"))
                        .orElse(System.getProperty("java.class.path")));
        words.addAll(List.of(RollingApplication.class.getName(), folder.toString()));
        ProcessBuilder command = new ProcessBuilder(words);
        Map<String, String> environment = command.environment();
        environment.put("CARABINER_NAME", "node-" + i);
        environment.put("CARABINER_DATA_DIR", folder.resolve("node-" + i).toString());
        environment.put("CARABINER_CLUSTER_NAME", name);
        environment.put("CARABINER_CLUSTER_RAFT", String.valueOf(VOTERS));
        environment.put("CARABINER_CLUSTER_MESH_PORT", ports.get(i).toString());
        environment.put("CARABINER_CLUSTER_PORT", ports.get(VOTERS + i).toString());
        environment.put("CARABINER_HTTP_PORT", ports.get(2 * VOTERS + i).toString());
        environment.put(
                "CARABINER_CLUSTER_JOIN",
                ports.stream().limit(VOTERS).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
        return ChildProcess.start(folder, command);
    }

    private String url(int i) {
        return "http://127.0.0.1:" + ports.get(2 * VOTERS + i);
    }
}
