package dev.carabiner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.cli.ChildProcess;
import dev.carabiner.released.FormatThree;
import dev.carabiner.released.OutdatedGreeting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rolls this build through a cluster of the latest release, and back, while a client works. The members
 * have data directories from the start, or get them at the end.
 * {@code src/test/scripts/record-release.sh} records the jars of releases.
 */
@ExtendWith(VertxExtension.class)
final class RollingUpgradeIT {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration FORMAT_DELAY = Duration.ofSeconds(5);
    private static final int WORKERS = 3;
    private static final Optional<Path> THIS = Optional.empty();
    private static final Path RELEASES = Path.of("src", "test", "resources", "releases");
    /** The format of the latest release. */
    private static final int RELEASED = 4;
    /** The format of a release that shares no cluster with this one. The clients of each work with the other. */
    private static final int OUTDATED = 3;

    @TempDir
    private Path folder;

    private final String cluster = "test-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(12));
    private final List<ChildProcess> members = new ArrayList<>();
    private final Set<Integer> durable = new HashSet<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private Vertx vertx;
    private int voters = 3;
    private Duration formatDelay = FORMAT_DELAY;

    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger cycles = new AtomicInteger();
    private volatile boolean working = true;

    @BeforeEach
    void start(Vertx unclustered) {
        vertx = unclustered;
    }

    @AfterEach
    void stop() {
        members.forEach(ChildProcess::close);
    }

    private static Optional<Path> release(int format) {
        return Optional.of(RELEASES.resolve("format-" + format + ".jar"));
    }

    @Test
    void recordedJars_areThoseThatTheseTestsRun() throws IOException {
        try (Stream<Path> recorded = Files.list(RELEASES)) {
            assertThat(recorded)
                    .containsExactlyInAnyOrderElementsOf(IntStream.of(OUTDATED, RELEASED)
                            .mapToObj(format -> release(format).orElseThrow())
                            .toList());
        }
    }

    @Test
    void release_withDirectories_rollsBackAndThrough_withoutALossOrAFailure() throws Throwable {
        durable.addAll(List.of(0, 1, 2));
        StandingLease standing = startCluster(RELEASED);

        assertAllRollBack();
        whileAClientWorks(() -> {
            replace(0, THIS);
            replace(0, release(RELEASED));
            rollThrough();
        });

        standing.assertHeldAt(new HttpMember(url(0)));
    }

    @Test
    void release_withoutDirectories_rollsThroughAndGetsThem_withoutALossOrAFailure() throws Throwable {
        StandingLease standing = startCluster(RELEASED);

        whileAClientWorks(() -> {
            rollThrough();
            new FormatThree(vertx, url(0))
                    .assertOldCommandsWork(release(OUTDATED).orElseThrow(), folder);
            OutdatedGreeting.assertRefused(cluster, ports.get(0));
            for (int i = 0; i < voters; i++) {
                durable.add(i);
                replace(i, THIS);
            }
        });

        restartAll(ChildProcess::close, THIS);
        for (int i = 0; i < voters; i++) {
            standing.assertHeldAt(new HttpMember(url(i)));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void release_whoseMembersEndedInTurn_leavesDirectoriesThatOpen(boolean killed) throws Exception {
        durable.addAll(List.of(0, 1, 2));
        StandingLease standing = startCluster(RELEASED);
        Consumer<ChildProcess> stop = killed ? ChildProcess::close : ChildProcess::terminate;
        for (ChildProcess member : members) {
            stop.accept(member);
            int unused = member.awaitExit(START_TIMEOUT);
        }

        restartAll(stop, THIS);

        standing.assertHeldAt(new HttpMember(url(0)));
    }

    @Test
    void outdatedMember_servesTheClientOfThisRelease_andRefusesItsMember() throws Exception {
        voters = 1;
        StandingLease standing = startCluster(OUTDATED);

        new FormatThree(vertx, url(0)).assertOldMemberServesNewClients();
        assertDirectoryIsRefused();

        standing.assertHeldAt(new HttpMember(url(0)));
    }

    private StandingLease startCluster(int format) throws InterruptedException {
        Platform.assumeSignals();
        for (int i = 0; i < voters; i++) {
            members.add(start(i, release(format)));
        }
        for (ChildProcess member : members) {
            member.awaitStart(START_TIMEOUT);
        }
        return StandingLease.acquire(new HttpMember(url(0)), "standing");
    }

    /** No old member is there to hold the format back, and the kill leaves the entries in the journals. */
    private void assertAllRollBack() throws InterruptedException {
        formatDelay = Duration.ofHours(1);
        restartAll(ChildProcess::terminate, THIS);
        HttpMember member = new HttpMember(url(1));
        StandingLease written = StandingLease.acquire(member, "written");
        StandingLease.acquire(member, "passed-on").assertSucceededAt(member);
        assertThat(format(0)).isEqualTo(RELEASED);

        formatDelay = FORMAT_DELAY;
        restartAll(ChildProcess::close, release(RELEASED));

        HttpMember old = new HttpMember(url(2));
        written.assertHeldAt(old);
        written.assertSucceededAt(old);
        assertThat(HttpMember.settled(() -> old.post("passed-on", "renew", "successor"))
                        .getLong("token"))
                .isPositive();
    }

    private void rollThrough() throws InterruptedException {
        for (int i = 0; i < voters; i++) {
            assertThat(format(0)).isEqualTo(RELEASED);
            replace(i, THIS);
        }
        TestCluster.awaitUntil("the new format", Duration.ofSeconds(60), () -> format(0) == Format.NEWEST);
    }

    private void whileAClientWorks(Executable upgrade) throws Throwable {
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
        TestCluster.awaitUntil("work in the new format", () -> cycles.get() > done + 100);
        working = false;
        assertThat(failures).isEmpty();
        assertThat(kept.lost().isComplete()).isFalse();
        assertThat(next.isComplete()).isFalse();
        TestCluster.await(kept.release());
        assertThat(TestCluster.await(next).token()).isGreaterThan(kept.token());

        TestCluster.await(client.close());
    }

    private void assertDirectoryIsRefused() throws InterruptedException {
        durable.add(3);
        try (ChildProcess early = start(3, THIS)) {
            assertThat(early.awaitExit(START_TIMEOUT)).isEqualTo(1);
            early.awaitError("carabiner: data.dir: set, but member node-", Duration.ZERO);
            early.awaitError(
                    " runs an older release (expected: this release on all members first; then give each one its"
                            + " directory)",
                    Duration.ZERO);
        }
    }

    private void restartAll(Consumer<ChildProcess> stop, Optional<Path> release) throws InterruptedException {
        members.forEach(stop);
        for (ChildProcess member : members) {
            int unused = member.awaitExit(START_TIMEOUT);
        }
        for (int i = 0; i < voters; i++) {
            members.set(i, start(i, release));
        }
        for (ChildProcess member : members) {
            awaitReady(member);
        }
        awaitWhole(0);
    }

    /** Acquires and releases one lock after the other. */
    private void work(Locks locks, int worker, int cycle) {
        if (working) {
            locks.acquire("work/" + worker + "/" + cycle, LockOptions.defaults().waitingFor(Duration.ofSeconds(10)))
                    .compose(Lease::release)
                    .onFailure(failure -> failures.add(worker + "/" + cycle + ": " + failure))
                    .onComplete(done -> {
                        cycles.incrementAndGet();
                        vertx.setTimer(20, later -> work(locks, worker, cycle + 1));
                    });
        }
    }

    private void replace(int i, Optional<Path> release) throws InterruptedException {
        members.get(i).terminate();
        assertThat(members.get(i).awaitExit(START_TIMEOUT)).isZero();
        members.set(i, start(i, release));
        awaitReady(members.get(i));
        awaitWhole(i);
    }

    private void awaitWhole(int i) {
        TestCluster.awaitUntil(
                "a whole cluster",
                Duration.ofSeconds(30),
                () -> cluster(i).getJsonObject("raft").getString("state").startsWith("whole"));
    }

    private static void awaitReady(ChildProcess member) throws InterruptedException {
        member.awaitLine(line -> line.startsWith("carabiner ready "), START_TIMEOUT);
    }

    /** @param release empty for this one */
    private ChildProcess start(int i, Optional<Path> release) {
        Map<String, String> environment = new HashMap<>(Map.of(
                "CARABINER_NAME",
                "node-" + i,
                "CARABINER_CLUSTER_NAME",
                cluster,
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
        return release.map(jar -> ChildProcess.startRelease(jar, folder, environment, "node"))
                .orElseGet(() -> ChildProcess.start(folder, environment, "node"));
    }

    private String url(int i) {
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

    private int format(int i) {
        return cluster(i).getInteger("format");
    }
}
