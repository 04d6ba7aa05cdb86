package dev.carabiner.released;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Carabiner;
import dev.carabiner.ChildProcess;
import dev.carabiner.HttpMember;
import dev.carabiner.LockOptions;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the data directories that clusters of 0.6.0 have left behind.
 *
 * <p>Each cluster was made of processes of {@code carabiner node} on loopback, named {@code a}, {@code
 * b} and {@code c}. It got leases and counts over HTTP, and more after each stop that left it serving.
 * Its {@code contents.txt} is what it reported last. {@code src/test/resources/journals/README.md}
 * says how each one ended.
 */
@SuppressWarnings("NullAway.Init")
final class StoredClusterIT {
    private static final Path RECORDED = Path.of("src/test/resources/journals/0.6.0");
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final List<String> LOCKS = List.of("orders", "catalog", "pool", "released", "late");
    private static final List<String> COUNTERS = List.of("invoices", "balance", "visits");

    private static final CarabinerOptions STORED = CarabinerOptions.defaults()
            .with(Map.of("cluster.name", "stored", "locks.shards", "4", "cluster.port", "0", "http.port", "0"));

    private final List<Carabiner> members = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        var _ = await(Future.join(members.stream().map(Carabiner::close).toList()));
    }

    /** A member for which no directory was recorded starts with an empty one. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "three-stopped",
                "three-killed",
                "three-one-in-memory",
                "three-auto-stopped",
                "three-auto-killed",
                "two-auto-stopped",
                "two-auto-killed",
                "two-auto-one-in-memory",
                "two-auto-superseded"
            })
    void cluster_asThreeVoters_hasItsLeasesAndCounters(String cluster) throws Exception {
        copy(cluster, NAMES);

        var _ = await(openThree(STORED));

        assertContents(cluster, members.get(0));
    }

    @Test
    void cluster_withoutTheDirectoryThatStoppedLast_beginsAnewFromACopy() throws Exception {
        copy("three-stopped", List.of("a", "b"));
        Future<?> joined = openThree(STORED.with(Map.of("locks.coldStartGrace", "1s", "locks.ttl.default", "1s")));
        HttpMember first = new HttpMember(members.get(0).http());
        awaitUntil("a survivor", () -> !survivor(first).isEmpty());

        HttpRequest beginAnew = HttpRequest.newBuilder(URI.create(first.url() + "/v1/cluster/begin-anew"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        JsonObject.of("member", survivor(first)).encode()))
                .build();
        HttpResponse<String> answer = HttpClient.newHttpClient().send(beginAnew, HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        var _ = await(joined);

        assertContents("three-stopped", members.get(0));
    }

    @ParameterizedTest
    @CsvSource({
        "one-unnamed, a, 127.0.0.1:7901",
        "one-from-format-1, a, one",
        "two-auto-stopped, b, b",
        "three-stopped, c, c"
    })
    void directory_withTheOnlySeat_resumesAsTheOnlyVoter_underItsName(String cluster, String directory, String name)
            throws Exception {
        copy(cluster, NAMES);

        members.add(await(Carabiner.join(new VertxOptions(), onlyVoter(directory))));

        assertThat(members.get(0).name()).isEqualTo(name);
        assertContents(cluster, members.get(0));
    }

    @ParameterizedTest
    @CsvSource({
        "three-stopped, a",
        "three-stopped, b",
        "two-auto-stopped, a",
        "two-auto-killed, a",
        "two-auto-one-in-memory, a"
    })
    void directory_thatNamesAnotherVoter_isRefusedAsTheOnlyVoter_andStaysAsItIs(String cluster, String name)
            throws Exception {
        copy(cluster, NAMES);

        assertThatThrownBy(() -> members.add(await(Carabiner.join(new VertxOptions(), onlyVoter(name)))))
                .hasMessageContaining("cluster.raft: 3");

        assertThat(folder.resolve(name).resolve("journal")).hasSameBinaryContentAs(journal(cluster, name));
    }

    @Test
    void supersededJournal_isReadByTheCommand() throws Exception {
        Path superseded = journal("two-auto-superseded", "b").resolveSibling("journal.superseded");

        try (ChildProcess command = ChildProcess.start(folder, Map.of(), "journal", superseded.toString())) {
            assertThat(command.awaitExit(TestJvm.TIMEOUT)).isZero();
            assertThat(command.out())
                    .contains(
                            "name: b",
                            "seat: yes; this journal holds the leases and counters",
                            "entries: 32",
                            "state: intact");
        }
    }

    private void copy(String cluster, List<String> names) throws IOException {
        for (String name : names) {
            Path directory = Files.createDirectory(folder.resolve(name));
            if (Files.exists(journal(cluster, name))) {
                Files.copy(journal(cluster, name), directory.resolve("journal"));
            }
        }
    }

    private static Path journal(String cluster, String name) {
        return RECORDED.resolve(cluster).resolve(name).resolve("journal");
    }

    /** Returns when the gateways are open. The future completes when all three members have joined. */
    private Future<?> openThree(CarabinerOptions common) {
        List<Integer> ports = List.copyOf(TestCluster.freePorts(NAMES.size()));
        String join = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        for (int i = 0; i < NAMES.size(); i++) {
            CarabinerOptions options = common.with(Map.of(
                    "name", NAMES.get(i),
                    "data.dir", folder.resolve(NAMES.get(i)).toString(),
                    "cluster.raft", "3",
                    "cluster.join", join,
                    "cluster.meshPort", ports.get(i).toString()));
            members.add(await(Carabiner.open(new VertxOptions(), options)));
        }
        return Future.all(members.stream().map(Carabiner::join).toList());
    }

    private CarabinerOptions onlyVoter(String directory) {
        return STORED.with(
                Map.of("data.dir", folder.resolve(directory).toString(), "cluster.raft", "1", "cluster.meshPort", "0"));
    }

    private static String survivor(HttpMember member) {
        JsonObject raft = member.raft();
        return raft == null ? "" : raft.getString("survivor", "");
    }

    /** Also asserts that a new token is higher than every stored one. */
    private static void assertContents(String cluster, Carabiner member) throws Exception {
        List<String> found = new ArrayList<>();
        for (String lock : LOCKS) {
            StoredState.leases(member, lock).forEach(lease -> found.add(lock + " " + lease));
        }
        List<Long> tokens = found.stream()
                .map(lease -> Long.valueOf(lease.split(" ", -1)[3]))
                .toList();
        for (String counter : COUNTERS) {
            found.add(counter + " " + StoredState.counter(member, counter));
        }
        assertThat(found).isEqualTo(Files.readAllLines(RECORDED.resolve(cluster).resolve("contents.txt")));

        // Each shard has tokens of its own, so one lock is not enough.
        LockOptions shared = LockOptions.defaults().shared();
        for (String lock : List.of("catalog", "released", "late")) {
            assertThat(await(member.locks().acquire(lock, shared)).token())
                    .as(lock)
                    .isGreaterThan(Collections.max(tokens));
        }
    }
}
