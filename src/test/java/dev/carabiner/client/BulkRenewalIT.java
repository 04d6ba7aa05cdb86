package dev.carabiner.client;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.LockOptions;
import dev.carabiner.Locks;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that the client decides for each connection how it renews. */
final class BulkRenewalIT {
    private static final int FRAME = 2_048;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        await(vertx.close());
    }

    private CarabinerClient connect(FakeMember member) {
        JsonObject anyResult = new JsonObject("""
                {"token": 1, "ttl": 9000, "waited": 0, "otherTtl": [], "failed": []}""");
        member.answer((socket, request) -> FakeMember.succeed(socket, request, anyResult));
        return await(CarabinerClient.connect(vertx, ClientOptions.of(member.url())));
    }

    @Test
    void renewals_fitIntoTheFrameOfAMemberThatAnnouncesThem_andGoAloneToOneThatDoesNot() {
        FakeMember member = new FakeMember(vertx);
        member.greet(socket -> {
            FakeMember.say(socket, JsonObject.of("event", "hello", "data", JsonObject.of("frame", FRAME)));
            FakeMember.say(
                    socket,
                    JsonObject.of(
                            "event", "welcome", "data", JsonObject.of("features", JsonArray.of("lock.renewAll"))));
        });
        Locks locks = connect(member).locks();
        var _ = await(Future.all(IntStream.range(0, 60)
                .mapToObj(i -> locks.acquire("€".repeat(50) + i, LockOptions.defaults()))
                .toList()));

        TestCluster.awaitUntil(
                "renewals in bulk", () -> member.asked("lock.renewAll").size() > 1);
        assertThat(member.asked()).allMatch(request -> request.toBuffer().length() <= FRAME);

        member.greet(socket -> FakeMember.say(socket, JsonObject.of("event", "welcome", "data", JsonObject.of())));
        member.close(1001);
        TestCluster.awaitUntil(
                "a renewal of each",
                () -> member.asked("lock.renew").stream().distinct().count() == 60);
    }

    @Test
    void connect_throughAProxyThatSwallowsTheSubprotocol_works() {
        HttpServerOptions without = new HttpServerOptions() {
            @Override
            public HttpServerOptions addWebSocketSubProtocol(String name) {
                return this;
            }
        };
        FakeMember member = new FakeMember(vertx, without.setHost("127.0.0.1").setPort(0));

        assertThat(await(connect(member).locks().acquire("a", LockOptions.defaults()))
                        .token())
                .isOne();
    }
}
