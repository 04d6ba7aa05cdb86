package dev.carabiner.campaigns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.ChildProcess;
import dev.carabiner.Entities;
import dev.carabiner.EntityOptions;
import dev.carabiner.HttpMember;
import dev.carabiner.SlowDisk;
import dev.carabiner.TestJvm;
import dev.carabiner.build.Programs;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.internal.observe.Prometheus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the panels of {@code docker/grafana.json} and the alerts, on a real Prometheus, with
 * what has happened to real members. It needs {@code prometheus} and {@code strace}.
 */
class PrometheusCampaign {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final int PARTITIONS = 4;
    /** Five of the test, and those of the entities: their partitions, and three hosts. */
    private static final int LEASES = 5 + PARTITIONS + 3;

    private final List<Integer> meshPorts = List.copyOf(TestCluster.freePorts(4));
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(4));
    private final String cluster = "test-" + UUID.randomUUID();
    private final List<ChildProcess> members = new ArrayList<>();
    private final Map<String, List<String>> panels = new LinkedHashMap<>();
    private final SoftAssertions checks = new SoftAssertions();
    private Prometheus prometheus;
    private long phaseNanos = System.nanoTime();

    @TempDir
    private Path folder;

    /** Runs a member. The first three host entities, and send a message to each key of their input. */
    public static void main(String[] args) throws IOException {
        Carabiner member = Carabiner.join(new VertxOptions(), CarabinerOptions.load(System.getenv(), Map.of()))
                .await();
        if (!args[0].equals("n3")) {
            Entities entities = member.keyed()
                    .entities(
                            "jobs",
                            EntityOptions.defaults().withPartitions(PARTITIONS).withTtl(Duration.ofMinutes(30)),
                            (key, lease) -> Future.succeededFuture(message -> switch (key) {
                                case "stuck" -> Promise.promise().future();
                                case "failing" -> Future.failedFuture("as asked");
                                default -> Future.succeededFuture();
                            }));
            entities.ready().await();
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .forEach(key -> entities.send(key, "").otherwiseEmpty());
        }
    }

    @BeforeEach
    void start() throws Exception {
        Programs.require("prometheus");
        for (Object item : new JsonObject(Files.readString(Path.of("docker/grafana.json"))).getJsonArray("panels")) {
            JsonObject panel = (JsonObject) item;
            panels.put(
                    panel.getString("title"),
                    panel.getJsonArray("targets").stream()
                            .map(target -> ((JsonObject) target).getString("expr"))
                            .toList());
        }
        IntStream.range(0, 3).forEach(this::startMember);
        prometheus = new Prometheus(folder, ports);
    }

    @AfterEach
    void stop() {
        members.forEach(ChildProcess::close);
        if (prometheus != null) {
            prometheus.close();
        }
    }

    @Test
    @Timeout(1_200)
    void panelsAndAlerts_showWhatHappened() throws Exception {
        TestCluster.awaitUntil(
                "the hosts",
                START_TIMEOUT,
                () -> sum("carabiner_entity_partitions > 0", "") == PARTITIONS
                        && sum("count(carabiner_entity_partitions > 0)", "") == 3);
        refusals();
        int leader = Integer.parseInt(at(0).raft().getString("leader").substring(1));
        stuckStepAndSlowDisk(leader, (leader + 1) % 3);
        join();
        crashes(Integer.parseInt(at(0).raft().getString("leader").substring(1)));
        checks.assertAll();
    }

    private void refusals() throws InterruptedException {
        begin("refusals");
        IntStream.range(0, 5)
                .forEach(i -> assertThat(at(0).acquire("lock-" + i, "holder")).isPositive());
        for (int i = 0; i < 40; i++) {
            assertThat(HttpMember.errorCode(at(i % 3).post("lock-0", "acquire", "other-" + i)))
                    .isEqualTo("held");
        }
        expectCount("Failures by code", "held", 40);
        expectCount("Requests by operation", "lock.acquire", 45);
        expectCount("Grants per second", "", 5);
        expect("Failed with unavailable", "", 0);
        expect("Leases", "", LEASES);
        expect("Reachable voters", "", 3);
        expect("Data directories", "", 3);
        expect("State of the registers", "whole", 1);
        checks.assertThat(prometheus.query("ALERTS{alertstate='firing'}")).isEmpty();
    }

    private void stuckStepAndSlowDisk(int leader, int slow) throws Exception {
        begin("a stuck step and a slow disk");
        members.get(0)
                .process()
                .getOutputStream()
                .write("a\nb\nb\nfailing\nstuck\nstuck\nstuck\n".getBytes(StandardCharsets.UTF_8));
        members.get(0).process().getOutputStream().flush();
        expect("Messages waiting for entities", "jobs", 2);
        expect("Instances of entities", "jobs", 4);
        expectCount("Steps of entities", "jobs ok load", 4);
        expectCount("Steps of entities", "jobs ok handle", 3);
        expectCount("Steps of entities", "jobs failed handle", 1);
        try (SlowDisk disk = SlowDisk.of(members.get(slow).process().pid(), Duration.ofMillis(900))) {
            for (int second = 0; second < 120 && !isAlert("VoterSlow firing warning n" + slow); second++) {
                String lease = "lease-" + second;
                assertThat(at(leader).acquire("busy", lease)).isPositive();
                var _ = HttpMember.settled(() -> at(leader).post("busy", "release", lease));
                Thread.sleep(1_000); // The pace of the load.
            }
            assertThat(disk.delayedSyncs()).isPositive();
            expectAlert("VoterSlow firing warning n" + slow);
            expectAlert("JournalSlow pending 127.0.0.1:" + ports.get(slow));
            checks.assertThat(value("Journal sync time", ":" + ports.get(slow))).isBetween(0.9, 2.5);
        }
        expectAlert("EntityStuck firing jobs");
        checks.assertThat(value("Oldest step of an entity", "jobs")).isBetween(60.0, (double) seconds());
    }

    private void join() throws InterruptedException {
        begin("a member joins");
        startMember(3);
        TestCluster.awaitUntil("the new member", START_TIMEOUT, () -> sum("count(carabiner_leases >= 0)", "") == 4);
        expect("Members in the ring", "", 4);
        expect("Shards that moved", "", 0);
        // A comparison with NaN is unequal, so this also finds a moment without a value.
        checks.assertThat(prometheus.query(
                        "count_over_time((" + query("Leases") + " != " + LEASES + ")[" + seconds() + "s:1s])"))
                .as("seconds with other leases")
                .isEmpty();
        checks.assertThat(sum("min_over_time((" + query("Reachable voters") + ")[" + seconds() + "s:1s])", ""))
                .as("the fewest voters")
                .isEqualTo(3);
    }

    private void crashes(int leader) throws InterruptedException {
        begin("the leader is killed");
        members.get(leader).close();
        expect("Members in the ring", "", 3);
        expect("Shards that moved", "", 32);
        expect("Leases", "", LEASES);

        int last = (leader + 1) % 3;
        IntStream.range(0, 4).filter(i -> i != last).forEach(i -> members.get(i).close());
        Thread.sleep(5_000); // The last requests that succeeded must be scraped before the next range.
        begin("the quorum is gone");
        for (int i = 0; i < 5; i++) {
            assertThat(HttpMember.errorCode(at(last).post("late", "acquire", "late-" + i)))
                    .isEqualTo("unavailable");
        }
        expect("Failed with unavailable", "", 1);
        expect("Reachable voters", "", 1);
        expectAlert("Unavailable ");
        expectAlert("RaftMemberMissing pending");
        expectAlert("MajorityLost firing");

        begin("all are killed");
        members.get(last).close();
        expectAlert("Down firing");
    }

    /** Prints all panels for the phase that ends, and begins the range of the next one's rates. */
    private void begin(String phase) throws InterruptedException {
        panels.forEach((title, queries) ->
                queries.forEach(query -> System.out.println("  " + title + ": " + prometheus.query(filled(query)))));
        System.out.println("  alerts: " + prometheus.query("ALERTS").keySet() + "\n" + phase);
        phaseNanos = System.nanoTime();
        Thread.sleep(5_000); // A rate needs scrapes from before the event.
    }

    private void expect(String panel, String series, double truth) throws InterruptedException {
        expect(panel + ", " + series, () -> value(panel, series), truth);
    }

    /** Waits until a value stays for three seconds. Prometheus extrapolates, so it may be a little off. */
    private void expect(String what, DoubleSupplier value, double truth) throws InterruptedException {
        int right = 0;
        double seen = Double.NaN;
        for (int second = 0; second < 45 && right < 3; second++) {
            Thread.sleep(1_000);
            seen = value.getAsDouble();
            right = Math.abs(seen - truth) <= truth * 0.07 ? right + 1 : 0;
        }
        System.out.println("* " + what + ": " + seen + " (true: " + truth + ")");
        checks.assertThat(right).as("%s: %s (expected: %s)", what, seen, truth).isEqualTo(3);
    }

    private void expectCount(String panel, String series, int truth) throws InterruptedException {
        expect(panel + ", " + series, () -> seconds() * value(panel, series), truth);
    }

    private void expectAlert(String labels) throws InterruptedException {
        for (int second = 0; second < 90 && !isAlert(labels); second++) {
            Thread.sleep(1_000);
        }
        checks.assertThat(isAlert(labels)).as(labels).isTrue();
    }

    private boolean isAlert(String labels) {
        return sum("ALERTS", "Carabiner" + labels) == 1;
    }

    private double value(String panel, String series) {
        return sum(query(panel), series);
    }

    /** Adds the series whose labels contain this text; NaN if there is none. */
    private double sum(String query, String series) {
        return prometheus.query(query).entrySet().stream()
                .filter(one -> one.getKey().contains(series))
                .map(Map.Entry::getValue)
                .reduce(Double::sum)
                .orElse(Double.NaN);
    }

    private String query(String panel) {
        return filled(Objects.requireNonNull(panels.get(panel), panel).get(0));
    }

    private String filled(String query) {
        return query.replace("$job", ".*").replace("$__rate_interval", seconds() + "s");
    }

    private long seconds() {
        return Math.max(1, Duration.ofNanos(System.nanoTime() - phaseNanos).toSeconds());
    }

    private HttpMember at(int member) {
        return new HttpMember("http://127.0.0.1:" + ports.get(member));
    }

    private void startMember(int member) {
        List<String> words = TestJvm.java(TestJvm.programAndTests());
        words.addAll(List.of(PrometheusCampaign.class.getName(), "n" + member));
        ProcessBuilder command = new ProcessBuilder(words);
        Map<String, String> settings = command.environment();
        settings.put("CARABINER_NAME", "n" + member);
        settings.put("CARABINER_DATA_DIR", folder.resolve("n" + member).toString());
        settings.put("CARABINER_HTTP_PORT", ports.get(member).toString());
        settings.put("CARABINER_DETECTION_TIMEOUT", "10s"); // A busy machine must cause no further failures.
        settings.put("CARABINER_CLUSTER_NAME", cluster);
        settings.put("CARABINER_CLUSTER_PORT", "0");
        settings.put("CARABINER_CLUSTER_MESH_PORT", meshPorts.get(member).toString());
        settings.put(
                "CARABINER_CLUSTER_JOIN",
                meshPorts.stream().limit(3).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
        members.add(ChildProcess.start(folder, command));
    }
}
