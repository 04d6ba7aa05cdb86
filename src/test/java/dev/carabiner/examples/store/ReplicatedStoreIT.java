package dev.carabiner.examples.store;

import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingHash;
import dev.carabiner.ring.RingMember;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the store, in four processes under load, through a join, a pause, SIGTERM and {@code kill -9}.
 * {@code -Dcarabiner.replicas} sets their number.
 */
final class ReplicatedStoreIT {
    private static final int REPLICAS = Integer.getInteger("carabiner.replicas", 2);
    private static final int KEYS = 20_000;
    private static final List<String> NAMES = List.of("a", "b", "c", "d");

    private final String cluster = "test-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(NAMES.size()));
    private final Map<String, ChildProcess> running = new TreeMap<>();
    private final List<ChildProcess> started = new ArrayList<>();
    private int commands;

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        started.forEach(ChildProcess::close);
    }

    @Test
    void store_throughJoinPauseLeaveAndCrash_keepsEachConfirmedWrite() throws Exception {
        start("a", "b", "c");
        awaitPlacement();
        ask("a", "fill " + KEYS);
        running.keySet().forEach(name -> ask(name, "load " + KEYS));

        joinCopiesWhatTheDiffPredicts();
        pauseCopiesNothing();
        running.get("b").terminate();
        assertThat(running.remove("b").awaitExit(TestJvm.TIMEOUT)).isEqualTo(143);
        awaitPlacement();
        killASenderWhileAMemberReturns();

        running.keySet().forEach(name -> ask(name, "rest"));
        assertKeysArePlacedWithAllConfirmedWrites();
    }

    private void joinCopiesWhatTheDiffPredicts() throws Exception {
        long version = get("/v1/ring").getLong("version");
        start("d");
        ask("d", "load " + KEYS);
        awaitPlacement();

        double predicted = KEYS
                * get("/v1/ring/diff?from=" + version + "&replicas=" + REPLICAS).getDouble("copied");
        System.out.printf("the join copied %d keys, and ring.diff predicts %.0f%n", copied(), predicted);
        assertThat(copied() / predicted).isBetween(0.95, 1.05);
    }

    private void pauseCopiesNothing() throws Exception {
        String placement = ask("a", "placement");
        long copied = copied();
        long version = get("/v1/ring").getLong("version");

        running.get("c").signal("STOP");
        Thread.sleep(3_000);
        running.get("c").signal("CONT");
        Thread.sleep(Handover.DELAY.plusSeconds(3)); // No condition shows that a handover stays away.

        System.out.printf(
                "the pause changed the ring %d times%n", get("/v1/ring").getLong("version") - version);
        assertThat(copied()).isEqualTo(copied);
        assertThat(ask("a", "placement")).isEqualTo(placement);
    }

    private void killASenderWhileAMemberReturns() throws Exception {
        ask("c", "stall");
        launch("b");
        running.get("c").awaitLine("stalled"::equals, TestJvm.TIMEOUT);
        running.remove("c").close();
        running.get("b").awaitLine(line -> line.startsWith("carabiner ready "), TestJvm.TIMEOUT);
        ask("b", "load " + KEYS);
        awaitPlacement();
    }

    private void assertKeysArePlacedWithAllConfirmedWrites() {
        Map<String, Map<String, String>> copies = new HashMap<>();
        for (String name : running.keySet()) {
            new JsonObject(ask(name, "dump"))
                    .forEach(entry -> copies.computeIfAbsent(entry.getKey(), key -> new HashMap<>())
                            .put(name, (String) entry.getValue()));
        }
        HashRing ring = HashRing.of(
                RingHash.XXH3,
                256,
                running.keySet().stream().map(RingMember::of).toList());
        assertThat(copies).hasSize(KEYS);
        copies.forEach((key, byMember) -> assertThat(byMember.keySet())
                .as(key)
                .isEqualTo(ring.replicas(key, REPLICAS).stream()
                        .map(RingMember::name)
                        .collect(Collectors.toSet())));
        List<String> confirmed = reports("confirmed ");
        System.out.printf(
                "%d writes were confirmed, and %d failed: %s%n",
                confirmed.size(), reports("failed ").size(), Set.copyOf(reports("failed ")));
        for (String write : confirmed) {
            String[] words = write.split(" ", -1);
            assertThat(copies.get(words[0]).values()).as(write).allMatch(marks -> marks.contains(words[1]));
        }
    }

    private void start(String... names) throws InterruptedException {
        List.of(names).forEach(this::launch);
        for (String name : names) {
            running.get(name).awaitStart(TestJvm.TIMEOUT);
        }
    }

    private void launch(String name) {
        List<String> command = TestJvm.java(TestJvm.programAndTests());
        command.addAll(List.of(StoreProcess.class.getName(), Integer.toString(REPLICAS)));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment()
                .putAll(Map.of(
                        "CARABINER_NAME",
                        name,
                        "CARABINER_CLUSTER_NAME",
                        cluster,
                        "CARABINER_CLUSTER_JOIN",
                        ports.stream().limit(3).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")),
                        "CARABINER_CLUSTER_MESH_PORT",
                        ports.get(NAMES.indexOf(name)).toString(),
                        "CARABINER_CLUSTER_PORT",
                        "0",
                        "CARABINER_HTTP_PORT",
                        "0",
                        "CARABINER_DATA_DIR",
                        folder.resolve(name).toString()));
        started.add(ChildProcess.start(folder, builder));
        running.put(name, started.getLast());
    }

    /** Waits until one handover has placed the keys on all running members, and their load goes on. */
    private void awaitPlacement() {
        awaitUntil("a handover to " + running.keySet(), TestJvm.TIMEOUT, () -> {
            Set<String> placements = running.keySet().stream()
                    .map(name -> ask(name, "placement"))
                    .collect(Collectors.toSet());
            return placements.size() == 1 && placements.iterator().next().endsWith(" " + running.size());
        });
        int before = reports("confirmed ").size();
        awaitUntil(
                "more writes",
                TestJvm.TIMEOUT,
                () -> before == 0 || reports("confirmed ").size() > before + 200);
    }

    private String ask(String name, String command) {
        ChildProcess process = running.get(name);
        String line = ++commands + " " + command;
        String prefix = "done " + line + " ";
        try {
            process.process().getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.process().getOutputStream().flush();
            process.awaitLine(reply -> reply.startsWith(prefix), TestJvm.TIMEOUT);
        } catch (IOException | InterruptedException failure) {
            throw new AssertionError(failure);
        }
        return reports(prefix).getFirst();
    }

    /** The rest of each line with this beginning, from all processes that ever ran. */
    private List<String> reports(String prefix) {
        return started.stream()
                .flatMap(process -> process.out().stream())
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    private long copied() {
        return reports("copied ").stream().mapToLong(Long::parseLong).sum();
    }

    private JsonObject get(String path) throws IOException {
        try (InputStream body =
                URI.create(running.get("a").readyField("http") + path).toURL().openStream()) {
            return new JsonObject(new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
