package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a client whose Vert.x is closed. */
@ExtendWith(VertxExtension.class)
final class ClosedClientIT {
    private final Vertx own = Vertx.vertx();
    private FakeMember member;

    @BeforeEach
    void start(Vertx members) {
        member = new FakeMember(members);
    }

    @AfterEach
    void stop() throws Exception {
        own.close().await(60, TimeUnit.SECONDS);
    }

    @Test
    void close_ofAClientThatWasRefusedAfterVertxHasClosed_ends() throws Exception {
        CarabinerClient client = TestCluster.await(CarabinerClient.connect(own, member.url()));
        member.refuse(401);
        member.close(4401);
        TestCluster.awaitUntil(
                "the refusal", Duration.ofMinutes(2), () -> client.closed().failed());
        own.close().await(60, TimeUnit.SECONDS);

        client.close().await(60, TimeUnit.SECONDS);

        assertThat(client.close().succeeded()).isTrue();
    }

    @Test
    void connect_onAVertxThatHasClosed_fails() throws Exception {
        own.close().await(60, TimeUnit.SECONDS);

        Future<CarabinerClient> connecting = CarabinerClient.connect(own, member.url());

        assertThatThrownBy(() -> connecting.await(60, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        OperationFailure.class, no -> assertThat(no.code()).isEqualTo(ErrorCode.UNAVAILABLE));
    }
}
