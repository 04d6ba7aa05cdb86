package dev.carabiner.internal.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.TestJvm;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.server.HeavyCrowd.Wave;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * A member in a small process, beside clients that would take all of its heap or descriptors.
 * {@code -Dcarabiner.heavy.seconds=600} is the long run, with ten times the clients, and
 * {@code -Dcarabiner.heavy.gateways=http} leaves out the other gateways.
 */
@Tag("slow")
class HeavyRequestsIT {
    private static final int SECONDS = Integer.getInteger("carabiner.heavy.seconds", 9);
    private static final boolean IS_LONG = SECONDS >= 60;
    private static final List<String> GATEWAYS = List.of(
            System.getProperty("carabiner.heavy.gateways", "http,websocket,bus").split(","));

    /** The default in the long run. The short one shares its processors with other tests. */
    private static final Duration TTL = IS_LONG ? Duration.ofSeconds(30) : TestJvm.TIMEOUT;

    @TempDir
    Path folder;

    @Test
    void bystander_besideTheHeaviestRequests_keepsItsLease() throws Exception {
        Path log = folder.resolve("log");
        try (MemberProcess member =
                MemberProcess.start(List.of(), log, TestJvm.program(), "-Xmx128m", "-XX:+ExitOnOutOfMemoryError")) {
            Vertx sender = Vertx.builder()
                    .withClusterManager(new CarabinerClusterManager(CarabinerOptions.defaults()
                            .with("cluster.name", member.cluster())
                            .with("cluster.join", member.address())
                            .with("cluster.port", "0")
                            .with("cluster.meshPort", "0")))
                    .buildClustered()
                    .await(TestJvm.TIMEOUT);
            try (RawPeer bystander = new RawPeer(member.port())) {
                HeavyCrowd crowd = new HeavyCrowd(member.port(), sender.eventBus());
                bystander.readTimeout(TTL);
                AtomicBoolean over = new AtomicBoolean();
                JsonObject lease = call(bystander, "acquire", JsonObject.of("ttl", TTL.toMillis(), "wait", 10_000));
                CompletableFuture<Long> slowest = CompletableFuture.supplyAsync(
                        () -> renewUntil(over, bystander, lease), Thread.ofPlatform()::start);

                Duration each = Duration.ofSeconds(Math.clamp(SECONDS / 9, 1, 20));
                for (int round = 0; round < SECONDS / each.toSeconds() && !slowest.isDone(); round++) {
                    List<Wave> waves = new ArrayList<>();
                    for (String gateway : GATEWAYS) {
                        List<Wave> all = crowd.waves(gateway);
                        waves.add(all.get(round % all.size()));
                    }
                    System.out.println(waves.stream().map(Wave::name).toList());
                    crowd.run(waves, IS_LONG ? 100 : 10, each);
                }
                over.set(true);

                System.out.println("outcomes: " + crowd.outcomes() + "; slowest renewal: " + slowest.get() + " ms");
                assertThat(crowd.outcomes()).isNotEmpty().doesNotContainKey("500");
                assertThat(Files.readString(log)).doesNotContain("OutOfMemory", "OutOfDirectMemory", " ERROR ");
            } finally {
                Files.readAllLines(log).stream().limit(200).forEach(System.out::println);
                sender.close().await(TestJvm.TIMEOUT);
            }
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void connections_beyondTheDescriptors_leaveSomeForTheJournal() throws Exception {
        Path log = folder.resolve("log");
        List<RawPeer> idle = new ArrayList<>();
        List<String> limited = List.of("sh", "-c", "ulimit -n 1024 && exec \"$@\"", "sh");
        try (MemberProcess member = MemberProcess.start(limited, log, TestJvm.program());
                RawPeer bystander = new RawPeer(member.port())) {
            JsonObject lease = call(bystander, "acquire", JsonObject.of("ttl", 60_000, "wait", 10_000));

            while (idle.size() < 1_100) {
                idle.add(new RawPeer(member.port()));
            }

            assertThat(idle.getLast().isClosedByPeer()).isTrue();
            assertThat(Path.of("/proc/" + member.pid() + "/fd").toFile().list()).hasSizeLessThan(900);
            var _ = call(bystander, "renew", renewal(lease));
            assertThat(Files.readString(log))
                    .containsPattern("limits.connections: lowered from 20000 to \\d{3}, .* raise ulimit -n")
                    .doesNotContain("Too many open files");
        } finally {
            for (RawPeer peer : idle) {
                peer.close();
            }
        }
    }

    /** Renews once a second, and returns the milliseconds of the slowest renewal. */
    private static long renewUntil(AtomicBoolean over, RawPeer peer, JsonObject lease) {
        long slowest = 0;
        for (boolean isLast = false; !isLast; ) {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            isLast = over.get();
            long start = System.nanoTime();
            var _ = call(peer, "renew", renewal(lease));
            slowest = Math.max(slowest, System.nanoTime() - start);
        }
        return TimeUnit.NANOSECONDS.toMillis(slowest);
    }

    private static JsonObject renewal(JsonObject lease) {
        return JsonObject.of("leaseId", lease.getString("leaseId"), "token", lease.getLong("token"));
    }

    private static JsonObject call(RawPeer peer, String action, JsonObject args) {
        try {
            peer.sendRequest("POST", "/v1/locks/" + HeavyCrowd.HELD + "/" + action, args.encode(), "Host: localhost");
            RawPeer.Response response = peer.readResponse(false);
            assertThat(response.status()).as(response.body()).isEqualTo(200);
            return response.json();
        } catch (IOException failure) {
            throw new AssertionError("the bystander's " + action + " failed", failure);
        }
    }
}
