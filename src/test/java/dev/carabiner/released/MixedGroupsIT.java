package dev.carabiner.released;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.ChildProcess;
import dev.carabiner.Entities;
import dev.carabiner.Partitions;
import dev.carabiner.ReleasedJar;
import dev.carabiner.TestJvm;
import dev.carabiner.client.JavaScript;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mixes this build with the jar and the JavaScript client of a release, in partitions and entities. */
final class MixedGroupsIT {
    private static final String CLIENT = "dev/carabiner/internal/gateway/http/dashboard/client.js";

    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(3));
    private final String cluster = "mixed-" + UUID.randomUUID();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("dev.carabiner.ReleasedJar#ofLatestFormat")
    @Timeout(900)
    void groupsAndEntities_ofBothReleases_staySafeAndBecomeEven(ReleasedJar release) throws Exception {
        Path markers = Files.createDirectory(folder.resolve("running"));
        try (ChildProcess old = startOldMember(release, markers)) {
            old.awaitLine("ready"::equals, TestJvm.TIMEOUT);
            Carabiner member =
                    await(Carabiner.join(new VertxOptions(), CarabinerOptions.load(environment(1), Map.of())));
            try (ChildProcess script = startOldScript(release, markers)) {
                script.awaitLine("ready"::equals, TestCluster.TIMEOUT);
                awaitOneCluster(member);
                shareBesideAFailingParticipant(member, markers);
                moveEntitiesThatCallEachOther(member, old);
                assertThat(Stream.concat(old.out().stream(), script.out().stream()))
                        .noneMatch(line -> line.contains("overlap"));
            } finally {
                await(member.close());
            }
        }
    }

    /** Waits for a reply from the old member. On a busy machine, the new one may first form a group of its own. */
    private static void awaitOneCluster(Carabiner member) {
        Entities relays = member.keyed().entities("relays");
        awaitUntil(
                "the old host",
                () -> await(relays.request("first", 0).transform(reply -> Future.succeededFuture(reply.succeeded()))));
    }

    private static void shareBesideAFailingParticipant(Carabiner member, Path markers) {
        MixedMember.Marking healthy = new MixedMember.Marking(markers, "healthy");
        MixedMember.Marking failing = new MixedMember.Marking(markers, "failing");
        failing.broken = true;
        Partitions first = member.locks().partitions("work", MixedMember.COUNT, healthy);
        Partitions second = member.locks().partitions("work", MixedMember.COUNT, failing);
        awaitUntil("a failed start", () -> failing.failures.get() > 0);
        awaitUntil("all run elsewhere", () -> runners(markers).size() == MixedMember.COUNT);

        failing.broken = false;

        Map<String, Long> even = Map.of("old", 3L, "script", 3L, "healthy", 3L, "failing", 3L);
        awaitUntil("even shares", Duration.ofMinutes(4), () -> runners(markers).stream()
                .collect(Collectors.groupingBy(runner -> runner, Collectors.counting()))
                .equals(even));
        await(first.close());
        await(second.close());
        assertThat(healthy.overlaps.get() + failing.overlaps.get()).isZero();
    }

    private static void moveEntitiesThatCallEachOther(Carabiner member, ChildProcess old) throws IOException {
        Entities relays = member.keyed().entities("relays");
        List<Future<?>> replies = new ArrayList<>();
        Runnable ask = () -> IntStream.range(0, 200).forEach(i -> replies.add(relays.request("key-" + i % 40, 1)));
        for (int round = 0; round < 2; round++) {
            ask.run();
            Entities host = MixedMember.hostRelays(member, "new");
            awaitUntil("the new host", () -> IntStream.range(0, 8)
                    .anyMatch(i -> await(relays.request("probe-" + i, 0)).body().equals("new")));
            ask.run();
            if (round == 0) {
                await(host.close());
            } else {
                old.process().getOutputStream().close();
            }
        }
        awaitUntil("the old host has closed", () -> old.out().contains("closed"));
        var unused = await(Future.all(replies));
        assertThat(await(relays.request("key-0", 1)).body()).isEqualTo("new");
    }

    /** Returns who runs each partition that runs. */
    private static List<String> runners(Path markers) {
        return IntStream.range(0, MixedMember.COUNT)
                .boxed()
                .flatMap(partition -> {
                    try {
                        return Stream.of(Files.readString(markers.resolve(partition.toString())));
                    } catch (IOException notRunning) {
                        return Stream.empty();
                    }
                })
                .toList();
    }

    private ChildProcess startOldMember(ReleasedJar release, Path markers) {
        List<String> words = TestJvm.java(release.path() + File.pathSeparator + System.getProperty("java.class.path"));
        words.addAll(List.of(MixedMember.class.getName(), markers.toString()));
        ProcessBuilder command = new ProcessBuilder(words);
        command.environment().putAll(environment(0));
        return ChildProcess.start(folder, command);
    }

    private ChildProcess startOldScript(ReleasedJar release, Path markers) throws Exception {
        Path client = folder.resolve("client.mjs");
        try (ZipFile jar = new ZipFile(release.path().toFile());
                InputStream text = jar.getInputStream(jar.getEntry(CLIENT))) {
            Files.copy(text, client);
        }
        return ChildProcess.start(
                folder,
                new ProcessBuilder(
                        JavaScript.node().toString(),
                        "--experimental-websocket",
                        "src/test/js/marking.js",
                        client.toUri().toString(),
                        "http://127.0.0.1:" + ports.get(2),
                        markers.toString()));
    }

    private Map<String, String> environment(int member) {
        return Map.of(
                "CARABINER_NAME",
                "n" + member,
                "CARABINER_CLUSTER_NAME",
                cluster,
                "CARABINER_CLUSTER_PORT",
                "0",
                "CARABINER_HTTP_PORT",
                member == 1 ? ports.get(2).toString() : "0",
                "CARABINER_CLUSTER_MESH_PORT",
                ports.get(member).toString(),
                "CARABINER_CLUSTER_JOIN",
                "127.0.0.1:" + ports.get(0));
    }
}
