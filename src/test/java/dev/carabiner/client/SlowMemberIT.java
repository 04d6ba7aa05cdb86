package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.protocol.WelcomeDocument;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that the link stays with a slow member, and leaves one that is cut off or stuck. */
@ExtendWith(VertxExtension.class)
final class SlowMemberIT {
    private static final String HEALTH = "cluster.health";

    private FakeMember first;
    private FakeMember second;
    private ReconnectingSocket link;

    @BeforeEach
    void connect(Vertx vertx) {
        first = new FakeMember(vertx);
        second = new FakeMember(vertx);
        JsonObject welcome =
                JsonObject.of("event", "welcome", "data", JsonObject.of("features", WelcomeDocument.FEATURES));
        first.greet(socket -> FakeMember.say(socket, welcome));
        second.greet(socket -> FakeMember.say(socket, welcome));
        second.echo();
        link = new ReconnectingSocket(
                vertx,
                ClientOptions.of(first.url(), second.url()).withSilence(Duration.ofSeconds(30)),
                (RandomGenerator) () -> 0L);
        TestCluster.await(link.open());
        TestCluster.awaitUntil("the welcome", () -> !link.welcome().isEmpty());
    }

    @AfterEach
    void close() {
        TestCluster.await(link.close());
    }

    private void passOnlyHealthChecks() {
        first.answer((socket, request) -> {
            if (HEALTH.equals(request.getString("op"))) {
                FakeMember.succeed(socket, request, JsonObject.of("contact", 0));
            }
        });
    }

    private Future<JsonObject> renew(long timeoutMillis) {
        return link.call("lock.renew", JsonObject.of("lock", "a", "leaseId", "mine", "timeout", timeoutMillis));
    }

    @Test
    void member_thatIsLateButHealthy_isKeptForLonger() {
        passOnlyHealthChecks();
        long beganNanos = System.nanoTime();

        var _ = link.call("lock.get", JsonObject.of("lock", "a"));
        TestCluster.awaitUntil("a failover", () -> second.handshakes() > 0);

        assertThat(Duration.ofNanos(System.nanoTime() - beganNanos)).isGreaterThan(Request.SLOW_MEMBER_TIMEOUT);
    }

    @Test
    void member_thatIsStuck_isLeftAfterOneProbe() {
        JsonObject echoed = TestCluster.await(renew(60_000));

        assertThat(first.asked(HEALTH)).hasSize(1);
        assertThat(echoed.getLong("timeout")).isEqualTo(60_000);
    }

    @Test
    void member_withoutAQuorum_isLeftAtTheFirstSignIfARenewalIsLate() {
        first.answer((socket, request) -> {
            if (HEALTH.equals(request.getString("op"))) {
                FakeMember.fail(socket, request, "unavailable", JsonObject.of("noQuorum", true));
            }
        });

        assertThat(TestCluster.await(renew(8_000)).getString("lock")).isEqualTo("a");
        assertThat(first.asked(HEALTH)).hasSize(1);
    }

    @Test
    void renewal_thatRunsOutOfTime_movesOn_andStillTakesTheLateResponse() {
        passOnlyHealthChecks();
        second.answer(
                (socket, request) -> FakeMember.succeed(first.sockets().get(0), request, JsonObject.of("ttl", 4_000)));

        assertThat(TestCluster.await(renew(2_000)).getLong("ttl")).isEqualTo(4_000);
        assertThat(first.asked(HEALTH)).as("the probes of two seconds").hasSizeLessThan(4);
    }
}
