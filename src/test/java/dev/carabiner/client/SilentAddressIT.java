package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a client leaves no connection open at an address that accepts it, and then says nothing. */
@ExtendWith(VertxExtension.class)
final class SilentAddressIT {
    private static final Duration SILENCE = Duration.ofMillis(500);

    private static ReconnectingSocket connect(Vertx vertx, ClientOptions options) {
        ReconnectingSocket link = new ReconnectingSocket(vertx, options.connectingInBackground(), () -> 0L);
        TestCluster.await(link.open());
        return link;
    }

    @Test
    void handshake_thatGetsNoResponse_isClosed(Vertx vertx) {
        SilentMember silent = new SilentMember(vertx, false);
        ReconnectingSocket link = connect(vertx, ClientOptions.of(silent.url()).withSilence(SILENCE));

        TestCluster.awaitUntil("a closed connection", () -> silent.closes() > 0);

        TestCluster.await(link.close());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void close_afterAFailover_waitsForNoSilentMember(boolean shakingHands, Vertx vertx) {
        SilentMember silent = new SilentMember(vertx, shakingHands);
        FakeMember next = new FakeMember(vertx);
        next.echo();
        ReconnectingSocket link =
                connect(vertx, ClientOptions.of(silent.url(), next.url()).withSilence(SILENCE));
        assertThat(TestCluster.await(link.call("lock.release", JsonObject.of("lock", "a"))))
                .isNotEmpty();

        TestCluster.await(link.close().timeout(5, TimeUnit.SECONDS));

        TestCluster.awaitUntil("no open connection", () -> silent.closes() == silent.connections());
    }
}
