package dev.carabiner.campaigns;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fills three members that have 512 MiB of heap each with leases. Not part of the build: run it with
 * {@code -Dit.test=MemoryCampaign}.
 */
@ExtendWith(VertxExtension.class)
class MemoryCampaign {
    private static final int AT_ONCE = 250;
    private static final int ATTEMPT_LIMIT = 10;
    private static final long TTL_MILLIS = 3_600_000;

    private final List<ChildProcess> members = new ArrayList<>();
    private CarabinerClient client;

    @BeforeEach
    void start(Vertx vertx, @TempDir Path folder) throws InterruptedException {
        List<String> ports =
                TestCluster.freePorts(6).stream().map(String::valueOf).toList();
        Map<String, String> environment = Map.of(
                "JAVA_TOOL_OPTIONS",
                "-Xmx512m -XX:+ExitOnOutOfMemoryError",
                "CARABINER_CLUSTER_NAME",
                "memory-" + ports.get(0),
                "CARABINER_CLUSTER_PORT",
                "0",
                "CARABINER_CLUSTER_JOIN",
                ports.stream().limit(3).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
        for (int i = 0; i < 3; i++) {
            String data = "--data-dir=" + folder.resolve("data-" + i);
            members.add(ChildProcess.start(
                    folder, environment, "node", data, "--mesh-port", ports.get(i), "--port", ports.get(3 + i)));
        }
        for (ChildProcess member : members) {
            member.awaitLine(line -> line.startsWith("carabiner ready"), TestCluster.TIMEOUT);
        }
        client = await(CarabinerClient.connect(vertx, "http://127.0.0.1:" + ports.get(3)));
    }

    @AfterEach
    void stop() {
        members.forEach(ChildProcess::close);
        for (ChildProcess member : members) {
            assertThat(member.out()).noneMatch(line -> line.contains("java.lang.OutOfMemoryError"));
            assertThat(member.err()).noneMatch(line -> line.contains("java.lang.OutOfMemoryError"));
        }
    }

    @Test
    void smallLeases_aHundredThousand_areGrantedAndRenewed() {
        List<Integer> held =
                callAll("lock.acquire", IntStream.range(0, 100_000).boxed().toList(), new JsonObject());

        assertThat(callAll("lock.renew", held, new JsonObject()).size()).isEqualTo(100_000);
    }

    @Test
    void largeLeases_beyondTheBound_areRefusedAndTheRestSurvivesADeath() {
        JsonObject large = new JsonObject().put("metadata", new JsonObject().put("text", "x".repeat(1_000)));

        List<Integer> held =
                callAll("lock.acquire", IntStream.range(0, 40_000).boxed().toList(), large);

        assertThat(held.size()).isBetween(25_000, 30_000);
        members.get(2).close();
        assertThat(callAll("lock.renew", held, new JsonObject()).size()).isEqualTo(held.size());
    }

    /** Returns the leases for which the answer was not {@code too_many}. */
    private List<Integer> callAll(String op, List<Integer> leases, JsonObject more) {
        List<Integer> served = new ArrayList<>();
        for (int from = 0; from < leases.size(); from += AT_ONCE) {
            List<Integer> some = leases.subList(from, Math.min(leases.size(), from + AT_ONCE));
            List<Future<Boolean>> calls = some.stream()
                    .map(lease -> more.copy().put("lock", "orders/" + lease).put("leaseId", "lease-" + lease))
                    .map(args -> call(op, args.put("ttl", TTL_MILLIS), 1))
                    .toList();
            IntStream.range(0, some.size()).filter(i -> await(calls.get(i))).forEach(i -> served.add(some.get(i)));
        }
        return served;
    }

    private Future<Boolean> call(String op, JsonObject args, int attempt) {
        return client.call(op, args).map(true).recover(failure -> {
            ErrorCode code = failure instanceof OperationFailure known ? known.code() : ErrorCode.INTERNAL;
            if (code == ErrorCode.UNAVAILABLE && attempt < ATTEMPT_LIMIT) {
                return call(op, args, attempt + 1);
            }
            return code == ErrorCode.TOO_MANY ? Future.succeededFuture(false) : Future.failedFuture(failure);
        });
    }
}
