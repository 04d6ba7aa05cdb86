package dev.carabiner.client;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.ThreeMembers;
import dev.carabiner.Warnings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a client whose addresses lead to two real clusters of one name. */
@ExtendWith(VertxExtension.class)
final class TwoClustersIT {
    private static final LockOptions PATIENT =
            LockOptions.defaults().withTtl(Duration.ofMinutes(5)).waitingFor(Duration.ofMinutes(2));

    private final String name = "shop-" + UUID.randomUUID();

    /** Connects while the other cluster is down, so that the client meets its own first. */
    private static CarabinerClient connect(Vertx vertx, ThreeMembers own, ThreeMembers other) throws Exception {
        ClientOptions options =
                ClientOptions.of(own.member(0).http(), other.member(0).http());
        await(other.member(0).close());
        CarabinerClient client = await(CarabinerClient.connect(vertx, options));
        other.restart(0);
        return client;
    }

    @Test
    void waiter_getsNoHeldLockFromTheOtherCluster_andReturnsToItsOwn(Vertx vertx) throws Exception {
        try (ThreeMembers own = ThreeMembers.start(1, 0, Map.of("cluster.name", name));
                ThreeMembers other = ThreeMembers.start(1, 0, Map.of("cluster.name", name));
                Warnings warnings = Warnings.open()) {
            CarabinerClient client = connect(vertx, own, other);
            await(await(other.member(0).locks().acquire("past the grace", PATIENT))
                    .release());
            Lease held = await(client.locks().acquire("a", PATIENT));
            Future<Lease> waiting = client.locks().acquire("a", PATIENT);

            await(own.member(0).close());
            awaitUntil(
                    "the client has met the other cluster",
                    () -> waiting.isComplete()
                            || !warnings.with("leads to another cluster").isEmpty());
            own.restart(0);

            assertThat(waiting.isComplete()).isFalse();
            await(held.release());
            await(await(waiting).release());
            await(client.close());
        }
    }

    @Test
    void restartWithoutState_losesALeaseWithoutRenewalAtOnce_andTheWaitGoesOn(Vertx vertx) throws Exception {
        try (ThreeMembers own = ThreeMembers.start(1, 0, Map.of("cluster.name", name));
                ThreeMembers other = ThreeMembers.start(1, 0, Map.of("cluster.name", name))) {
            CarabinerClient client = connect(vertx, own, other);
            Lease held = await(client.locks().acquire("a", PATIENT.withoutRenewal()));
            Future<Lease> waiting = client.locks().acquire("a", PATIENT);

            await(own.member(0).close());
            own.restartEmpty(0);

            assertThat(await(held.lost())).isEqualTo(Lease.Loss.GONE);
            assertThat(await(waiting).token()).isGreaterThan(held.token());
            assertThat(client.member().orElseThrow().toString())
                    .contains(own.member(0).http().replace("http", "ws"));
            await(client.close());
        }
    }
}
