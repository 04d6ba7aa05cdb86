package dev.carabiner.api.shutdown;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.Leadership;
import dev.carabiner.Lease;
import dev.carabiner.SharedMembers;
import dev.carabiner.SingletonOptions;
import dev.carabiner.TestClient;
import dev.carabiner.ThreeMembers;
import dev.carabiner.client.CarabinerClient;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a member or a client that shuts down ends its leases after the work under them. */
@ExtendWith(SharedMembers.class)
final class HolderEndIT {
    private static ThreeMembers cluster;

    @BeforeAll
    static void start(ThreeMembers shared) {
        cluster = shared;
    }

    @ParameterizedTest
    @ValueSource(strings = {"close", "drain", "vertx"})
    void shutdown_ofAMember_keepsItsLeasesUntilItsVerticlesHaveStopped(String way) throws Exception {
        Carabiner member = cluster.startAnother();
        try (Worker worker = Worker.deploy(member.vertx(), member.locks(), "member/" + way)) {
            Lease taken = await(cluster.member(0).locks().acquire("standby/" + way, Worker.OPTIONS));
            Worker.standBy(member.vertx(), member.locks(), taken.lock());
            Lease plain = await(member.locks().acquire("plain/" + way, Worker.OPTIONS));
            Leadership leadership = await(member.election(way).campaign("me"));
            List<Future<Lease.Loss>> losses = List.of(plain.lost(), leadership.lost());
            Future<Boolean> overlap = worker.successor(cluster.member(0));

            Future<Void> ended = switch (way) {
                case "close" -> member.close();
                case "vertx" -> member.vertx().close();
                default -> {
                    var _ = TestClient.bus(cluster.member(0))
                            .ask("members.drain", JsonObject.of("name", member.name()));
                    yield member.closed();
                }
            };

            worker.awaitServedWhileStopping();
            assertThat(plain.isHeld()).isTrue();
            worker.finish();
            await(ended);
            await(taken.release());
            assertThat(await(overlap)).isFalse();
            assertThat(losses).allMatch(loss -> loss.result() == Lease.Loss.GONE);
            var _ = await(cluster.member(0)
                    .locks()
                    .withLock("plain/" + way, Worker.OPTIONS, lease -> Future.succeededFuture()));
        } finally {
            cluster.stop(member);
        }
    }

    @Test
    void close_ofAMember_renewsTheLeaseOfASingletonThatIsSlowToStop() throws Exception {
        Carabiner member = cluster.startAnother();
        Promise<Void> stopped = Promise.promise();
        try {
            Promise<Leadership> started = Promise.promise();
            var _ = member.deploySingleton("slow", SingletonOptions.defaults(), term -> new VerticleBase() {
                @Override
                public Future<?> start() {
                    started.complete(term);
                    return Future.succeededFuture();
                }

                @Override
                public Future<?> stop() {
                    return stopped.future();
                }
            });
            Lease lease = await(started.future()).lease();
            Future<Leadership> successor = cluster.member(0).election("slow").campaign("next");
            // The member undeploys this one when it has given up waiting for the singleton.
            Worker other = Worker.deploy(member.vertx(), member.locks(), "beside the singleton");
            other.finish();

            Future<Void> closed = member.close();

            other.awaitStopping();
            Worker.answered(lease::renew);
            assertThat(successor.isComplete()).isFalse();
            stopped.complete();
            await(await(successor).resign());
            await(closed);
        } finally {
            stopped.tryComplete();
            cluster.stop(member);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"close", "vertx"})
    void shutdown_ofAClient_keepsItsLeasesUntilTheWorkHasEnded(String way) throws Exception {
        Vertx vertx = Vertx.vertx();
        try {
            CarabinerClient client =
                    await(CarabinerClient.connect(vertx, cluster.member(1).http()));
            Worker worker = Worker.deploy(vertx, client.locks(), "client/" + way);
            Future<Lease.Loss> loss = await(client.locks().acquire("plain client/" + way, Worker.OPTIONS))
                    .lost();
            Future<Boolean> overlap = worker.successor(cluster.member(0));

            Future<Void> ended = way.equals("close") ? client.close() : vertx.close();

            if (way.equals("close")) {
                Worker.answered(worker.lease()::renew);
            } else {
                worker.awaitServedWhileStopping();
            }
            assertThat(ended.isComplete()).isFalse();
            worker.finish();
            await(ended);
            assertThat(await(overlap)).isFalse();
            assertThat(loss.result()).isEqualTo(Lease.Loss.GONE);
        } finally {
            await(vertx.close());
        }
    }

    @Test
    void close_ofAClientFromTheWorkItself_endsAndReleasesTheLease() throws Exception {
        Vertx vertx = Vertx.vertx();
        try {
            CarabinerClient client =
                    await(CarabinerClient.connect(vertx, cluster.member(1).http()));

            await(client.locks().withLock("own close", Worker.OPTIONS, lease -> client.close()));

            await(client.closed());
            var _ = await(
                    cluster.member(0).locks().withLock("own close", Worker.OPTIONS, lease -> Future.succeededFuture()));
        } finally {
            await(vertx.close());
        }
    }
}
