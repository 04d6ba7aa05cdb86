package dev.carabiner.released;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.BlockingLease;
import dev.carabiner.ChildProcess;
import dev.carabiner.ErrorCode;
import dev.carabiner.HttpMember;
import dev.carabiner.Lease;
import dev.carabiner.LeaseSet;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.OperationFailure;
import dev.carabiner.ReleasedJar;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Checks that the clients of one release work with the members of another. Each check uses only the
 * member at {@code url}.
 */
public record MixedClients(Vertx vertx, String url) {
    private static final Duration BOUND = Duration.ofSeconds(90);
    private static final Duration HOLD = Duration.ofMinutes(20);
    private static final LockOptions WAITING = LockOptions.defaults().waitingFor(TestCluster.TIMEOUT);

    /** The member is of format 3, without minimum holds and downgrades. The clients are today's. */
    public void assertOldMemberServesNewClients() throws InterruptedException {
        CarabinerClient client = await(CarabinerClient.connect(vertx, url));
        LeaseSet set = await(client.locks().acquireAll(List.of("set/b", "set/a"), WAITING));
        assertThat(set.leases()).hasSize(2).allSatisfy(lease -> assertHeldExclusively(client, lease));
        await(set.release());
        try (BlockingClient blocking = BlockingClient.connect(url);
                BlockingLease lease = blocking.locks().acquire("set/a", WAITING)) {
            assertThat(lease.token()).isGreaterThan(set.get("set/a").token());
        }
        assertThat(holders(client, "set/a")).isEmpty();
        assertThat(holders(client, "set/b")).isEmpty();

        assertDowngradeFails(client, ErrorCode.BAD_REQUEST, "lock.downgrade");
        assertMinimumHoldIsLeftToExpire(client);
        await(client.close());
    }

    /** The cluster is today's, and the commands are those of this jar, with its Java client. */
    public void assertOldCommandsWork(Path jar, Path folder) throws InterruptedException {
        Map<String, String> environment = Map.of("CARABINER_URL", url);
        CarabinerClient client = await(CarabinerClient.connect(vertx, url));
        Lease lease = await(client.locks().acquire("old/job", WAITING.heldAtLeast(HOLD)));
        try (ChildProcess watch = ChildProcess.startRelease(jar, folder, environment, "watch", "lock:old/job");
                ChildProcess reader =
                        ChildProcess.startRelease(jar, folder, environment, "lock", "old/job", "--shared", "true")) {
            watch.awaitLine(line -> line.contains("watch.started"), BOUND);
            awaitWaiter(client, "old/job", reader);

            await(lease.downgrade());
            assertThat(reader.awaitExit(BOUND)).isZero();
            await(lease.release());

            watch.awaitLine(line -> line.contains("\"cause\":\"renewed\",\"mode\":\"shared\""), BOUND);
            watch.awaitLine(line -> line.contains("\"cause\":\"renewed\",\"kept\":true"), BOUND);
        }
        try (ChildProcess locks = ChildProcess.startRelease(jar, folder, environment, "locks", "--prefix", "old/");
                ChildProcess writer = ChildProcess.startRelease(jar, folder, environment, "lock", "old/job", "true")) {
            assertThat(locks.awaitExit(BOUND)).isZero();
            // Format 3 knows no minimum holds, and shows the lock as held.
            String state = jar.equals(ReleasedJar.SNAPSHOT_49E6137.path()) ? "shared" : "kept";
            assertThat(locks.out())
                    .hasSize(2)
                    .last()
                    .asString()
                    .matches("old/job +%s .* %d .*".formatted(state, lease.token()));
            awaitWaiter(client, "old/job", writer);

            assertThat(await(client.call("lock.break", JsonObject.of("lock", "old/job", "reason", "test")))
                            .getJsonArray("broken"))
                    .hasSize(1);

            assertThat(writer.awaitExit(BOUND)).isZero();
        }
        await(client.close());
    }

    private static void assertDowngradeFails(CarabinerClient client, ErrorCode code, String words) {
        Lease lease = await(client.locks().acquire("writer/" + UUID.randomUUID(), WAITING));

        assertThat(failure(lease.downgrade())).isInstanceOfSatisfying(LockException.class, why -> {
            assertThat(why.code()).isEqualTo(code.label());
            assertThat(why).hasMessageContaining(words);
        });

        await(lease.renew());
        assertHeldExclusively(client, lease);
    }

    /** Once with a hold that needs a renewal, and once with one that the time to live covers. */
    private static void assertMinimumHoldIsLeftToExpire(CarabinerClient client) {
        for (Duration ttl : List.of(WAITING.ttl(), HOLD.plusMinutes(1))) {
            String lock = "job/" + UUID.randomUUID();
            Lease lease =
                    await(client.locks().acquire(lock, WAITING.withTtl(ttl).heldAtLeast(HOLD)));

            await(lease.release());

            assertThat(lease.isHeld()).isFalse();
            JsonArray holders = holders(client, lock);
            assertThat(holders).hasSize(1);
            assertThat(holders.getJsonObject(0).getLong("token")).isEqualTo(lease.token());
            assertThat(Duration.ofMillis(holders.getJsonObject(0).getLong("remaining")))
                    .isBetween(HOLD.minusMinutes(3), HOLD.plusMinutes(1));
        }
    }

    private static void assertHeldExclusively(CarabinerClient client, Lease lease) {
        JsonObject document = document(client, lease.lock());
        assertThat(lease.isHeld()).isTrue();
        assertThat(document.getString("mode")).isEqualTo("exclusive");
        assertThat(document.getJsonArray("holders").getJsonObject(0).getLong("token"))
                .isEqualTo(lease.token());
    }

    private static void awaitWaiter(CarabinerClient client, String lock, ChildProcess waiter) {
        awaitUntil("a waiter", BOUND, () -> {
            waiter.assertRuns();
            return document(client, lock).getInteger("waiting") == 1;
        });
    }

    private static JsonArray holders(CarabinerClient client, String lock) {
        return document(client, lock).getJsonArray("holders");
    }

    private static JsonObject document(CarabinerClient client, String lock) {
        return HttpMember.settled(() -> await(client.call("lock.get", JsonObject.of("lock", lock))
                .otherwise(failure -> JsonObject.of(
                        "error",
                        JsonObject.of(
                                "code", ((OperationFailure) failure).code().label())))));
    }

    private static Throwable failure(Future<?> call) {
        return await(call.<Throwable>map(result -> new AssertionError("succeeded: " + result))
                .otherwise(cause -> cause));
    }
}
