package dev.carabiner.api.shutdown;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Carabiner;
import dev.carabiner.Lease;
import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.ThreeMembers;
import dev.carabiner.api.dropin.PlainMembers;
import dev.carabiner.internal.gateway.RawPeer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Lock;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that an application which undeploys all verticles keeps its locks and its member. */
final class UndeployAllIT {
    private static void undeployAll(Vertx vertx) {
        await(Future.all(vertx.deploymentIDs().stream().map(vertx::undeploy).toList())
                .<Void>mapEmpty());
    }

    @Test
    void dropIn_keepsItsLocksUntilVertxCloses() throws Exception {
        try (PlainMembers members = new PlainMembers(2, Map.of())) {
            Vertx other = members.start(); // The voter stays.
            Vertx holder = members.start();
            await(other.sharedData().getLockWithTimeout("warm", 60_000)).release();
            Promise<Lock> held = Promise.promise();
            String _ = await(holder.deployVerticle(context ->
                    holder.sharedData().getLockWithTimeout("held", 60_000).onComplete(held)));

            undeployAll(holder);

            assertThatThrownBy(() -> await(other.sharedData().getLockWithTimeout("held", 500)))
                    .hasMessageContaining("Timed out waiting to get lock held");
            assertThat(await(holder.sharedData().getLock("later"))).isNotNull();
            await(held.future()).release();
            await(other.sharedData().getLock("held")).release();

            await(holder.close());
            await(other.sharedData().getLockWithTimeout("later", 5_000)).release(); // Sooner than it would expire.
        }
    }

    @Test
    void embeddedMember_keepsItsLeasesAndGateways() throws Exception {
        try (ThreeMembers cluster = ThreeMembers.start(1, 0, Map.of())) {
            Carabiner member = cluster.member(0);
            Lease lease = await(member.locks().acquire("held", Worker.OPTIONS));

            undeployAll(member.vertx());

            assertThat(lease.isHeld()).isTrue();
            await(await(member.locks().acquire("later", Worker.OPTIONS)).release());
            assertThat(member.members()).extracting(Member::state).containsExactly(MemberState.ACTIVE);
            int port = URI.create(member.http()).getPort();
            assertThat(RawPeer.request(port, "GET", "/health/ready").status()).isEqualTo(200);

            await(member.close());
            assertThat(lease.isHeld()).isFalse();
        }
    }
}
