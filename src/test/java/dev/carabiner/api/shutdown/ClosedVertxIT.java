package dev.carabiner.api.shutdown;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Carabiner;
import dev.carabiner.IdleShards;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.ShardHandler;
import dev.carabiner.ShardWork;
import dev.carabiner.ThreeMembers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests a member whose Vert.x is closed by code that does not know about the member. */
final class ClosedVertxIT {
    private static final ShardHandler IDLE = new IdleShards();

    @Test
    void close_ofVertxAlone_answersWhoWaitsForALockAndLeavesTheMemberToBeClosed() throws Exception {
        try (ThreeMembers cluster = ThreeMembers.start(1, 0, Map.of())) {
            Carabiner member = cluster.member(0);
            ShardWork work = member.keyed().shards("work", 1, IDLE);
            Lease held = member.locks().acquire("a").await(60, TimeUnit.SECONDS);
            CompletableFuture<Lease> waiting = member.locks()
                    .acquire("a", LockOptions.defaults().waitingFor(Duration.ofMinutes(10)))
                    .toCompletionStage()
                    .toCompletableFuture();

            member.vertx().close().await(60, TimeUnit.SECONDS);

            assertThatThrownBy(() -> waiting.get(10, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(LockException.class)
                    .hasMessageContaining("these locks were closed");
            assertThat(held.isHeld()).isFalse();
            assertThat(work.running()).hasSizeLessThanOrEqualTo(1);
            member.close().await(60, TimeUnit.SECONDS);
            assertThat(member.closed().isComplete()).isTrue();
            assertThat(member.stopped())
                    .as("one listener, however often it is asked")
                    .isSameAs(member.stopped());
        }
    }

    @Test
    void close_ofVertxWithAChildVerticleThatFailsToStop_ends() throws Exception {
        try (ThreeMembers cluster = ThreeMembers.start(1, 0, Map.of())) {
            Vertx vertx = cluster.member(0).vertx();
            VerticleBase child = new VerticleBase() {
                @Override
                public Future<?> stop() {
                    return Future.failedFuture("no");
                }
            };
            vertx.deployVerticle(context -> vertx.deployVerticle(child)).await(60, TimeUnit.SECONDS);

            vertx.close().await(60, TimeUnit.SECONDS);

            assertThat(vertx.deploymentIDs()).isEmpty();
        }
    }
}
