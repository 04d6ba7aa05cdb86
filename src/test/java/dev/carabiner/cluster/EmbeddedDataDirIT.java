package dev.carabiner.cluster;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Carabiner;
import dev.carabiner.ChildProcess;
import dev.carabiner.HttpMember;
import dev.carabiner.StandingLease;
import dev.carabiner.TestJvm;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.shareddata.Counter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code data.dir} in applications: with {@link Carabiner#join}, and with the drop-in. */
final class EmbeddedDataDirIT {
    @TempDir
    private Path folder;

    private final String cluster = "test-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(3));
    private final List<Supplier<Future<Void>>> running = new CopyOnWriteArrayList<>();

    /** Two of the three are drop-ins, so nothing comes back without their directories. */
    private record Three(HttpMember http, List<Vertx> members) {}

    @AfterEach
    void closeAll() {
        running.forEach(close -> await(close.get()));
        running.clear();
    }

    @Test
    void members_allClosedAndStartedInOneJvm_keepLeasesAndCounters() {
        Three before = startThree();
        StandingLease lease = StandingLease.acquire(before.http(), "orders");
        assertThat(before.members().stream().map(EmbeddedDataDirIT::count)).containsExactly(1L, 2L, 3L);

        closeAll();
        Three after = startThree();

        assertThat(after.members().stream().map(EmbeddedDataDirIT::count)).containsExactly(4L, 5L, 6L);
        lease.assertHeldAt(after.http());
        assertThatThrownBy(() -> await(after.members().get(1).sharedData().getLockWithTimeout("orders", 100)))
                .hasMessageContaining("Timed out waiting to get lock orders");
        lease.assertSucceededAt(after.http());
    }

    @Test
    void dropIn_withOwnConfig_keepsItsLockAndCounterOverACrash() throws Exception {
        assertThat(runApplication()).containsExactly("start 1: granted");
        assertThat(runApplication()).containsExactly("start 2: Timed out waiting to get lock kept after 3000 ms");
    }

    @Test
    void directory_isFreeAfterAFailedJoin_andThenLockedAgainstThisJvmAndOthers() throws Exception {
        CarabinerOptions alone = options(0).with("cluster.join", address(0));
        // One fails before the mesh opens, one before Hazelcast starts, and one after both.
        for (String key : List.of("cluster.meshPort", "cluster.port", "http.port")) {
            try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                String port = Integer.toString(taken.getLocalPort());
                assertThatThrownBy(() -> await(join(alone.with(key, port))))
                        .as(key)
                        .hasMessageContaining(": " + port);
            }
        }
        HttpMember first = new HttpMember(await(join(alone)).http());
        StandingLease lease = StandingLease.acquire(first, "orders");

        String inUse = "data.dir: " + directory(0) + " is in use by another member (expected: one directory for each)";
        assertThatThrownBy(() -> await(join(alone.with("cluster.meshPort", "0"))))
                .hasRootCauseMessage(inUse);
        // Had the second member opened and closed the file, the first would have lost its lock.
        Map<String, String> environment = Map.of(
                "CARABINER_CLUSTER_NAME", cluster,
                "CARABINER_CLUSTER_JOIN", address(0),
                "CARABINER_DATA_DIR", directory(0));
        try (ChildProcess other = ChildProcess.start(folder, environment, "node")) {
            other.awaitError(inUse, TestJvm.TIMEOUT);
        }
        lease.assertHeldAt(first);
    }

    private Three startThree() {
        Future<Carabiner> joining = join(options(0).with("cluster.raft", "3"));
        List<Future<Vertx>> all = List.of(joining.map(Carabiner::vertx), dropIn(1), dropIn(2));
        List<Vertx> members = all.stream().map(TestCluster::await).toList();
        return new Three(new HttpMember(joining.result().http()), members);
    }

    private Future<Carabiner> join(CarabinerOptions options) {
        return Carabiner.join(new VertxOptions().setEventLoopPoolSize(2), options)
                .map(member -> closedLater(member, member::close));
    }

    private Future<Vertx> dropIn(int member) {
        return Vertx.builder()
                .with(new VertxOptions()
                        .setEventLoopPoolSize(2)
                        .setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
                .withClusterManager(new CarabinerClusterManager(options(member).with("cluster.raft", "3")))
                .buildClustered()
                .map(vertx -> closedLater(vertx, vertx::close))
                // The lock service of a drop-in starts with its first request.
                .compose(vertx -> vertx.sharedData()
                        .withLock(
                                "start-" + member,
                                TestCluster.TIMEOUT.toMillis(),
                                () -> Future.succeededFuture(vertx)));
    }

    private <T> T closedLater(T member, Supplier<Future<Void>> close) {
        running.add(close);
        return member;
    }

    private CarabinerOptions options(int member) {
        return CarabinerOptions.defaults()
                .with(Map.of(
                        "name",
                        "n" + member,
                        "data.dir",
                        directory(member),
                        "cluster.name",
                        cluster,
                        "cluster.join",
                        String.join(",", address(0), address(1), address(2)),
                        "cluster.meshPort",
                        ports.get(member).toString(),
                        "cluster.port",
                        "0",
                        "http.port",
                        "0"));
    }

    private String address(int member) {
        return "127.0.0.1:" + ports.get(member);
    }

    private String directory(int member) {
        return folder.resolve("n" + member).toString();
    }

    private static long count(Vertx member) {
        return await(member.sharedData().getCounter("visits").compose(Counter::incrementAndGet));
    }

    /** Runs {@link DurableApplication} to its end, and returns what it has printed. */
    private List<String> runApplication() throws IOException, InterruptedException {
        List<String> command = TestJvm.java(TestJvm.programAndTests());
        command.addAll(List.of(DurableApplication.class.getName(), ports.get(0).toString()));
        Path out = folder.resolve("application.out");
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(out.toFile())
                .redirectError(folder.resolve("application.err").toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("CARABINER_"));
        builder.environment()
                .putAll(Map.of(
                        "CARABINER_DATA_DIR",
                        directory(0),
                        "CARABINER_CLUSTER_RAFT",
                        "1",
                        "CARABINER_CLUSTER_MESH_PORT",
                        ports.get(1).toString(),
                        "CARABINER_LOCKS_TTL_DEFAULT",
                        "10m"));
        Process application = builder.start();
        try {
            assertThat(application.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            application.destroyForcibly();
        }
        return Files.readAllLines(out);
    }
}
