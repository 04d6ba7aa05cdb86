package dev.carabiner.api.dropin;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.cluster.TestDirectories;
import dev.carabiner.internal.hazelcast.ClusterMember;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.junit5.VertxExtension;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A member that takes itself for the only voter meets one whose responses take a while. */
@ExtendWith(VertxExtension.class)
final class DistantJoinIT {
    /** Longer than a tick of the consensus, and far shorter than the timeouts of the mesh. */
    private static final long DELAY_MILLIS = 400;

    @Test
    void secondVoter_thatAwaitsTheIdOfAConnectedPeer_isRefused_andANonVoterJoins(Vertx vertx) throws Exception {
        try (PlainMembers members = new PlainMembers(3, Map.of())) {
            Vertx first = members.start();
            assertThat(count(first)).isEqualTo(1);
            String relay = "127.0.0.1:"
                    + relayTo(vertx, ClusterMember.of(first).mesh().address().port());

            assertThatThrownBy(() -> members.start(Map.of("cluster.join", relay, "data.dir", TestDirectories.create())))
                    .hasMessageContaining("is the only voter, with another directory");

            assertThat(count(members.start(Map.of("cluster.join", relay)))).isEqualTo(2);
        }
    }

    private static long count(Vertx member) {
        return await(member.sharedData().getCounter("starts").compose(counter -> counter.incrementAndGet()));
    }

    /** Returns the port of a relay that delays what the member at this port sends. */
    private static int relayTo(Vertx vertx, int port) {
        NetClient client = vertx.createNetClient();
        return await(vertx.createNetServer()
                        .connectHandler(near -> {
                            near.pause();
                            client.connect(port, "127.0.0.1").onSuccess(far -> relay(vertx, near, far));
                        })
                        .listen(0, "127.0.0.1"))
                .actualPort();
    }

    private static void relay(Vertx vertx, NetSocket near, NetSocket far) {
        far.handler(bytes -> vertx.setTimer(DELAY_MILLIS, due -> near.write(bytes)));
        far.closeHandler(closed -> vertx.setTimer(DELAY_MILLIS, due -> near.close()));
        var _ = near.pipeTo(far);
    }
}
