package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.LockException;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.holder.lease.ClientOwner;
import dev.carabiner.internal.vertx.Channels;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a client logs and says while members refuse its handshakes. */
@ExtendWith(VertxExtension.class)
final class RefusedCredentialIT {
    private static final String REASON =
            "credential: a token for another audience, with aud [billing] (expected: the value of auth.jwt.audience)";

    private static String listen(Vertx vertx, Consumer<HttpServerRequest> handshake) {
        HttpServer server = vertx.createHttpServer().requestHandler(handshake::accept);
        return "ws://127.0.0.1:"
                + TestCluster.await(server.listen(0, "127.0.0.1")).actualPort();
    }

    private static ClientOptions inBackground(String... urls) {
        return ClientOptions.of(urls).withCredential("wrong").connectingInBackground();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void handshakes_thatAreRefusedOrReset_makeVertxLogNothing(boolean reset, Vertx vertx) {
        AtomicInteger handshakes = new AtomicInteger();
        String url = listen(vertx, request -> {
            handshakes.incrementAndGet();
            if (reset) {
                Channels.cut(Channels.of(request.connection()).channel());
            } else {
                request.response().setStatusCode(401).end().onFailure(gone -> {});
            }
        });
        try (VertxLog log = new VertxLog()) {
            CarabinerClient client = TestCluster.await(CarabinerClient.connect(vertx, inBackground(url)));
            TestCluster.awaitUntil("three handshakes", () -> handshakes.get() >= 3);
            TestCluster.await(client.close());

            assertThat(log.lines).isEmpty();
        }
    }

    @Test
    void acquire_whileOneMemberRefusesAndOneIsDown_failsWithTheWholeReason(Vertx vertx) {
        String body = JsonObject.of("error", JsonObject.of("message", REASON)).encode();
        String refusing = listen(
                vertx,
                request -> request.response().setStatusCode(401).end(body).onFailure(gone -> {}));
        FakeMember down = new FakeMember(vertx);
        down.refuse(503);
        try (BlockingClient client = BlockingClient.connect(inBackground(refusing, down.url()))) {
            TestCluster.awaitUntil("the refusal", () -> client.state() == ClientState.UNAUTHENTICATED);

            assertThatThrownBy(() -> client.locks().tryAcquire("jobs"))
                    .hasMessageContaining("a member has refused the credential: " + refusing)
                    .hasMessageEndingWith(REASON)
                    .isInstanceOfSatisfying(
                            LockException.class, no -> assertThat(no.code()).isEqualTo("unavailable"));
        }
    }

    @Test
    void acquire_ofAPodWithoutACredential_saysThatOneIsRequired(Vertx vertx) {
        FakeMember member = new FakeMember(vertx);
        JsonObject hello = JsonObject.of("event", "hello", "data", JsonObject.of("authenticated", false));
        member.greet(socket -> FakeMember.say(socket, hello));
        Context pod = Contexts.create(vertx);
        pod.put(ClientOwner.class, new ApprovingOwner());
        Promise<CarabinerClient> connected = Promise.promise();
        pod.runOnContext(now -> CarabinerClient.connect(
                        vertx, ClientOptions.of(member.url()).connectingInBackground())
                .onComplete(connected));
        CarabinerClient client = TestCluster.await(connected.future());
        TestCluster.awaitUntil("a second try", () -> member.handshakes() > 1);

        assertThatThrownBy(() -> client.call("lock.acquire", JsonObject.of("lock", "jobs"))
                        .await(60, TimeUnit.SECONDS))
                .hasMessageContaining("a member has refused the credential")
                .hasMessageContaining("requires a credential");
    }

    /** Records what the loggers of Vert.x's connections publish. */
    private static final class VertxLog extends Handler implements AutoCloseable {
        private final Logger logger = Logger.getLogger("io.vertx.core");
        private final List<String> lines = new CopyOnWriteArrayList<>();

        VertxLog() {
            logger.addHandler(this);
        }

        @Override
        public void publish(LogRecord entry) {
            if (entry.getLoggerName().contains("Connection")) {
                lines.add(entry.getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {
            logger.removeHandler(this);
        }
    }
}
