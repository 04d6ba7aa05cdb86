package dev.carabiner.client;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.ports.ManualTime;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the calls that are in flight when a link leaves its member. Time is manual, and the sockets are real. */
@ExtendWith(VertxExtension.class)
final class AbandonedSocketIT {
    private static final JsonObject LATE = JsonObject.of("value", 7);

    private final ManualTime time = new ManualTime();
    private Context context;
    private FakeMember stalled;
    private FakeMember next;
    private ReconnectingSocket link;

    @BeforeEach
    void connect(Vertx vertx) {
        stalled = new FakeMember(vertx);
        next = new FakeMember(vertx);
        next.echo();
        context = vertx.getOrCreateContext();
        ClientOptions options = ClientOptions.of(stalled.url(), next.url()).withSilence(Duration.ofMinutes(1));
        link = new ReconnectingSocket(
                new LinkLoop(vertx, context, time, time),
                options,
                new Credentials(options, Optional.empty()),
                () -> 0L);
        await(link.open());
    }

    @AfterEach
    void close() {
        await(link.close());
    }

    @Test
    void change_getsItsResponseOverTheOldSocket_whichIsThenCut() {
        Future<JsonObject> add = sent("counter.add", JsonObject.of());
        leave(stalled, next);
        passMillis(3_000);

        FakeMember.succeed(stalled.sockets().get(0), stalled.asked().get(0), LATE);

        assertThat(await(add)).isEqualTo(LATE);
        assertThat(next.asked("counter.add")).isEmpty();
        awaitUntil("the cut", () -> stalled.sockets().get(0).isClosed());
    }

    @Test
    void change_outlastsASecondFailover() {
        Future<JsonObject> add = sent("counter.add", JsonObject.of());
        leave(stalled, next);
        leave(next, stalled);

        FakeMember.succeed(stalled.sockets().get(0), stalled.asked().get(0), LATE);

        assertThat(await(add)).isEqualTo(LATE);
    }

    @Test
    void change_thatTheOldMemberRefuses_goesToTheNext() {
        Future<JsonObject> add = sent("counter.add", JsonObject.of("delta", 1));
        leave(stalled, next);

        FakeMember.fail(stalled.sockets().get(0), stalled.asked().get(0), "unavailable");

        tickUntil(add::isComplete);
        assertThat(await(add)).isEqualTo(JsonObject.of("delta", 1));
    }

    @Test
    void change_withoutAResponse_failsAsUnknown_andIsNotRepeated() {
        Future<JsonObject> add = sent("counter.add", JsonObject.of());
        leave(stalled, next);

        passMillis(6_000);

        assertThat(codeOf(add)).isEqualTo(ErrorCode.INTERNAL);
        assertThat(next.asked("counter.add")).isEmpty();
        awaitUntil("the cut", () -> stalled.sockets().get(0).isClosed());
    }

    @Test
    void change_whoseOldSocketEnds_failsAtOnce() {
        Future<JsonObject> add = sent("counter.add", JsonObject.of());
        leave(stalled, next);

        stalled.close(1011);

        assertThat(codeOf(add)).isEqualTo(ErrorCode.INTERNAL);
    }

    @Test
    void renewal_besideAChange_stillSucceedsOverTheOldSocket() {
        next.answer((socket, request) -> {});
        Future<JsonObject> renewal = sent("lock.renew", JsonObject.of("lock", "a", "leaseId", "mine"));
        Future<JsonObject> add = sent("counter.add", JsonObject.of());
        leave(stalled, next);

        FakeMember.succeed(stalled.sockets().get(0), stalled.asked().get(0), LATE);

        assertThat(await(renewal)).isEqualTo(LATE);
        assertThat(add.isComplete()).isFalse();
    }

    @Test
    void message_getsItsReplyOverTheOldSocket_andIsNotOvertaken() {
        Future<JsonObject> first = sent("entity.request", JsonObject.of("key", "a"));
        leave(stalled, next);
        Future<JsonObject> second = link.call("entity.request", JsonObject.of("key", "a"));
        JsonObject other = await(link.call("entity.request", JsonObject.of("key", "b")));
        assertThat(next.asked("entity.request")).containsExactly(other);

        FakeMember.succeed(stalled.sockets().get(0), stalled.asked().get(0), LATE);

        assertThat(await(first)).isEqualTo(LATE);
        assertThat(await(second).getString("key")).isEqualTo("a");
    }

    private Future<JsonObject> sent(String op, JsonObject args) {
        Future<JsonObject> call = link.call(op, args);
        awaitUntil(op, () -> !stalled.asked(op).isEmpty());
        return call;
    }

    /** An invalid message makes the link leave, as silence does, but takes no time. */
    private void leave(FakeMember from, FakeMember to) {
        awaitUntil("a socket", () -> !from.sockets().isEmpty());
        from.sockets().get(0).writeTextMessage("?").onFailure(gone -> {});
        tickUntil(() -> link.member().filter(now -> now.port() == to.port()).isPresent());
    }

    private void tickUntil(BooleanSupplier condition) {
        awaitUntil("the link", () -> {
            passMillis(5);
            return condition.getAsBoolean();
        });
    }

    private void passMillis(long millis) {
        CompletableFuture.runAsync(() -> time.passMillis(millis), task -> context.runOnContext(now -> task.run()))
                .join();
    }

    private static ErrorCode codeOf(Future<JsonObject> call) {
        return await(
                call.<ErrorCode>transform(done -> Future.succeededFuture(((OperationFailure) done.cause()).code())));
    }
}
