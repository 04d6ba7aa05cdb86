package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.BlockingLease;
import dev.carabiner.LockOptions;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
final class BackgroundReleaseIT {
    /** Only the response to the release tells of this break, so a caller that awaited it would fail. */
    @Test
    void withLock_blockingOrAsynchronous_doesNotAwaitItsRelease(Vertx vertx) throws Exception {
        FakeMember member = new FakeMember(vertx);
        member.answer((socket, request) -> {
            if (request.getString("op").equals("lock.release")) {
                FakeMember.fail(socket, request, "lost");
            } else {
                FakeMember.succeed(socket, request, JsonObject.of("token", 7, "ttl", 600_000, "waited", 0));
            }
        });
        LockOptions quick = LockOptions.defaults().releasingInBackground();
        try (BlockingClient client = BlockingClient.connect(member.url())) {
            assertThatThrownBy(() -> client.locks().withLock("a", LockOptions.defaults(), BlockingLease::token))
                    .hasMessageContaining("lost");

            assertThat(client.locks().withLock("b", quick, BlockingLease::token))
                    .isEqualTo(7L);
            assertThat(client.async(Runnable::run).withLock("c", quick, lease -> CompletableFuture.completedFuture(1)))
                    .succeedsWithin(TestCluster.TIMEOUT);
        }
        assertThat(member.asked("lock.release")).hasSize(3);
    }
}
