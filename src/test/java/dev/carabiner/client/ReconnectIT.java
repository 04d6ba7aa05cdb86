package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.protocol.WelcomeDocument;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Holders renew their leases when they hear of a new socket, and should then know whether they can do so in bulk. */
@ExtendWith(VertxExtension.class)
final class ReconnectIT {
    private static final JsonObject WELCOME =
            JsonObject.of("event", "welcome", "data", JsonObject.of("features", JsonArray.of("lock.renewAll")));

    @Test
    void listeners_hearOfANewSocket_afterItsWelcome(Vertx vertx) {
        FakeMember member = new FakeMember(vertx);
        member.echo();
        member.greet(socket -> FakeMember.say(socket, WELCOME));
        ReconnectingSocket link = new ReconnectingSocket(
                vertx, ClientOptions.of(member.url()).withSilence(Duration.ofSeconds(30)), (RandomGenerator) () -> 0L);
        TestCluster.await(link.open());
        var _ = TestCluster.await(link.call("lock.get", JsonObject.of()));
        Promise<Boolean> offersBulk = Promise.promise();
        link.listeners()
                .onReconnect(() -> offersBulk.tryComplete(WelcomeDocument.offers(link.welcome(), "lock.renewAll")));

        member.close(1001);

        assertThat(TestCluster.await(offersBulk.future())).isTrue();
        TestCluster.await(link.close());
    }
}
