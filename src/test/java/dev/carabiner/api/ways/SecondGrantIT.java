package dev.carabiner.api.ways;

import static dev.carabiner.api.ways.Callers.awaitThat;
import static dev.carabiner.api.ways.DurableMembers.OWNER;
import static dev.carabiner.cluster.TestCluster.await;

import dev.carabiner.LockOperator;
import dev.carabiner.TestClient;
import dev.carabiner.TestClients;
import dev.carabiner.api.ways.Driver.Target;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.lock.rules.LockLimits;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks holders whose lease has ended unnoticed, and whose lease id has been granted again. */
final class SecondGrantIT {
    @AutoClose
    private final TestClients outside = new TestClients();

    /** Of two leases of one way, the holder goes on renewing one, and releases the other. */
    private record Held(Call renewed, Call released) {}

    @Test
    void ways_withTheFirstGrant_answerAsInTheTable(@TempDir Path folder) throws Exception {
        try (DurableMembers members = new DurableMembers(outside.vertx(), folder, Map.of());
                Callers callers = Callers.served(
                        way -> new Target(members.member(0), members.urls().subList(0, 1)))) {
            LockOperator operator = new LockOperator(members.member(0));
            Map<Way, Held> held = new ConcurrentHashMap<>();
            callers.ask(Question.FREE_LONG_WAIT, caller -> {
                held.put(caller.way, new Held(caller.hold(), caller.hold()));
                return Outcome.GRANTED;
            });
            List<JsonObject> leases = held.values().stream()
                    .flatMap(two ->
                            Stream.of(two.renewed().lock(), two.released().lock()))
                    .map(lock -> JsonObject.of(
                            "lock", lock, "leaseId", holder(operator, lock).getString("leaseId")))
                    .toList();

            // A renewal before the second grant would find the loss without a token. getLock renews most often.
            String often = of(held, Way.REMOTE_GET_LOCK).released().lock();
            int renewals = holder(operator, often).getInteger("renewals");
            awaitThat("a renewal", () -> holder(operator, often).getInteger("renewals") > renewals);
            grantAgain(members, leases);

            callers.ask(Question.RENEWAL_AFTER_A_SECOND_GRANT, caller -> {
                Held two = of(held, caller.way);
                two.released().close();
                awaitThat("the holder learns of the loss", two.renewed()::isLost);
                two.renewed().close();
                return Outcome.LOST;
            });
            callers.ask(Question.RELEASE_AFTER_A_SECOND_GRANT, caller -> {
                Held two = of(held, caller.way);
                boolean ended = operator.isFree(two.released().lock())
                        || operator.isFree(two.renewed().lock());
                return ended ? Outcome.FREE : Outcome.KEPT;
            });
            callers.assertAsInTheTable();
        }
    }

    private void grantAgain(DurableMembers members, List<JsonObject> leases) {
        // Only the connection that has renewed a lease last is told of its end.
        TestClient atOwner = outside.http(members.member(OWNER));
        var _ = await(Future.all(leases.stream()
                .map(lease ->
                        atOwner.insist("lock.renew", lease).compose(ours -> atOwner.insist("lock.release", lease)))
                .toList()));

        members.kill(OWNER); // Only the owner remembers the lease ids that have ended.

        // If a busy machine has moved the locks to another owner, that one refuses the lease ids for a while.
        TestClient atSurvivor = outside.http(members.member(1));
        TestCluster.awaitUntil(
                "the second grants",
                LockLimits.TOMBSTONE_LIFETIME.multipliedBy(2),
                () -> await(Future.join(leases.stream()
                                .map(lease -> atSurvivor.insist(
                                        "lock.acquire", lease.copy().put("ttl", 600_000)))
                                .toList())
                        .map(true)
                        .otherwise(false)));
    }

    private static Held of(Map<Way, Held> held, Way way) {
        return Objects.requireNonNull(held.get(way), "no leases");
    }

    private static JsonObject holder(LockOperator operator, String lock) {
        return operator.document(lock).getJsonArray("holders").getJsonObject(0);
    }
}
