package dev.carabiner.cluster.failover;

import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.TestClient;
import dev.carabiner.TestClients;
import dev.carabiner.ThreeMembers;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the locks follow the leader. */
final class LockOwnerIT {
    private static final int LOCKS = 24;
    private static final LockOptions PATIENT =
            LockOptions.defaults().withTtl(Duration.ofMinutes(2)).waitingFor(Duration.ofMinutes(2));

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leader_thatEnds_leavesAllLeasesAndWaitsToTheNext(boolean killed) throws Exception {
        try (ThreeMembers cluster = ThreeMembers.start()) {
            String first = awaitLeaderThatOwnsAll(cluster.member(0));
            List<Carabiner> others = new ArrayList<>(cluster.all());
            Carabiner leader = others.stream()
                    .filter(member -> member.name().equals(first))
                    .findAny()
                    .orElseThrow();
            others.remove(leader);
            List<Lease> leases = new ArrayList<>();
            List<Future<Lease>> waits = new ArrayList<>();
            for (int i = 0; i < LOCKS; i++) {
                leases.add(others.get(0).locks().acquire("job/" + i, PATIENT).await(60, SECONDS));
                waits.add(others.get(1).locks().acquire("job/" + i, PATIENT));
            }

            if (killed) {
                MemberLossIT.kill(leader);
            } else {
                cluster.stop(leader);
            }

            awaitUntil(
                    "a ring of two",
                    () -> others.get(0).ring().snapshot().members().size() == 2);
            assertThat(awaitLeaderThatOwnsAll(others.get(0))).isNotEqualTo(first);
            for (int i = 0; i < LOCKS; i++) {
                assertThat(waits.get(i).isComplete()).isFalse();
                leases.get(i).release().await(60, SECONDS);
                assertThat(waits.get(i).await(60, SECONDS).token())
                        .isGreaterThan(leases.get(i).token());
            }
        }
    }

    @Test
    void table_thatGrowsLarge_isSpreadWithItsLeases() throws Exception {
        try (ThreeMembers cluster = ThreeMembers.start()) {
            Carabiner member = cluster.member(0);
            String leader = awaitLeaderThatOwnsAll(member);
            LockOptions large = PATIENT.heldBy("h".repeat(256));
            List<Future<Lease>> leases = IntStream.range(0, 1_500)
                    .mapToObj(i -> member.locks().acquire("n".repeat(500) + i, large))
                    .toList();
            Future.all(leases).await(60, SECONDS);

            awaitUntil(
                    "other owners than " + leader,
                    () -> owners(member).containsAll(List.of("member-1", "member-2", "member-3")));

            Future.all(leases.stream().map(lease -> lease.result().release()).toList())
                    .await(60, SECONDS);
        }
    }

    private static Set<String> owners(Carabiner asked) {
        return IntStream.range(0, LOCKS)
                .mapToObj(i -> ask(asked, "lock.get", JsonObject.of("lock", "job/" + i))
                        .getString("owner", ""))
                .collect(Collectors.toSet());
    }

    static String awaitLeaderThatOwnsAll(Carabiner asked) {
        String[] leader = new String[1];
        awaitUntil("a leader that owns all locks", () -> {
            leader[0] = ask(asked, "cluster.get", new JsonObject())
                    .getJsonObject("raft", new JsonObject())
                    .getString("leader");
            Set<String> owners = owners(asked);
            return owners.size() == 1 && owners.contains(leader[0]);
        });
        return leader[0];
    }

    /** Empty while the cluster cannot answer. */
    private static JsonObject ask(Carabiner member, String op, JsonObject args) {
        try (TestClients clients = new TestClients()) {
            // Not over the event bus, which may choose a member that was killed.
            return clients.socket(member).ask(op, args);
        } catch (TestClient.Refused refused) {
            assertThat(refused.code).isEqualTo("unavailable");
            return new JsonObject();
        } catch (TimeoutException silent) {
            throw new AssertionError(silent);
        }
    }
}
