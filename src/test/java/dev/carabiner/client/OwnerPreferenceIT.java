package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.protocol.WelcomeDocument;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A client begins at the member {@code a}, and {@code b} owns the locks. */
@ExtendWith(VertxExtension.class)
final class OwnerPreferenceIT {
    private static final JsonObject LOCK = JsonObject.of("lock", "x");

    private FakeMember first;
    private FakeMember owner;
    private ReconnectingSocket link;

    @BeforeEach
    void start(Vertx vertx) {
        first = new FakeMember(vertx);
        owner = new FakeMember(vertx);
        FakeMember refusing = new FakeMember(vertx);
        refusing.refuse(401);
        behave(first, "a", "shop");
        behave(owner, "b", "shop");
        ClientOptions options = ClientOptions.of(first.url(), refusing.url(), owner.url())
                .withSilence(Duration.ofSeconds(30))
                .connectingFor(Duration.ofSeconds(30));
        link = new ReconnectingSocket(vertx, options, (RandomGenerator) () -> 0L);
        TestCluster.await(link.open());
        assertThat(serving()).isEqualTo("a");
    }

    @AfterEach
    void stop() {
        TestCluster.await(link.close());
    }

    /** Lets a member answer all requests but waits. */
    private static void behave(FakeMember member, String name, String cluster) {
        JsonObject welcome = JsonObject.of(
                "member", name, "cluster", cluster, "owner", "b", "features", JsonArray.of("owner", name));
        member.greet(socket -> FakeMember.say(socket, JsonObject.of("event", "welcome", "data", welcome)));
        member.answer((socket, request) -> {
            if (!request.getJsonObject("args", LOCK).containsKey("wait")) {
                FakeMember.succeed(socket, request, JsonObject.of("by", name));
            }
        });
    }

    private void burst() {
        var _ = TestCluster.await(Future.all(IntStream.range(0, 150)
                .mapToObj(i -> link.call("lock.release", LOCK))
                .toList()));
    }

    private void workUntil(BooleanSupplier condition) {
        TestCluster.awaitUntil("the end of a search", Duration.ofMinutes(2), () -> {
            burst();
            return condition.getAsBoolean();
        });
    }

    private String serving() {
        return TestCluster.await(link.call("lock.get", LOCK)).getString("by");
    }

    @Test
    void busyClient_movesToTheOwner_andSendsNothingTwice() {
        AtomicInteger reconnects = new AtomicInteger();
        link.listeners().onReconnect(reconnects::incrementAndGet);

        workUntil(() -> serving().equals("b"));

        assertThat(Stream.concat(first.asked().stream(), owner.asked().stream()).map(request -> request.getLong("id")))
                .doesNotHaveDuplicates();
        assertThat(reconnects).hasValue(1);
        assertThat(WelcomeDocument.offers(link.welcome(), "b")).isTrue();
        TestCluster.awaitUntil(
                "the old sockets to end",
                () -> first.closes().size() == first.sockets().size());
    }

    @Test
    void busyClient_withAWait_stays() {
        Future<JsonObject> waiting = link.call("lock.acquire", LOCK.copy().put("wait", 600_000));

        workUntil(() -> !owner.closes().isEmpty());

        assertThat(serving()).isEqualTo("a");
        assertThat(owner.asked()).isEmpty();
        assertThat(waiting.isComplete()).isFalse();
    }

    @Test
    void busyClient_besideAnotherCluster_stays() {
        behave(owner, "b", "other");

        workUntil(() -> !owner.closes().isEmpty());

        assertThat(serving()).isEqualTo("a");
    }

    @Test
    void busyClient_thatIsTiedToItsSocketDuringTheSearch_stays() {
        link.moveOnlyIf(() -> owner.handshakes() == 0);

        workUntil(() -> !owner.closes().isEmpty());

        assertThat(serving()).isEqualTo("a");
    }
}
