package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.Standstill;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code call("lock.acquire")} at a member that keeps its socket open, and leaves the outcome unknown. */
@ExtendWith(VertxExtension.class)
final class DirectAcquireIT {
    @ParameterizedTest
    @CsvSource({"unavailable, 1", "internal, 1", "held, 0"})
    void acquire_thatIsRefused_isCancelledIfItMayHaveBeenGranted(String code, int cancels, Vertx vertx) {
        FakeMember member = new FakeMember(vertx);
        member.answer((socket, request) -> {
            if (request.getString("op").equals("lock.acquire")) {
                FakeMember.fail(socket, request, code);
            } else {
                FakeMember.succeed(socket, request, new JsonObject());
            }
        });
        CarabinerClient client = TestCluster.await(CarabinerClient.connect(vertx, member.url()));

        assertThatThrownBy(() ->
                        TestCluster.await(client.call("lock.acquire", JsonObject.of("lock", "a", "leaseId", null))))
                .hasMessageContaining("said");

        var _ = TestCluster.await(client.call("lock.get", JsonObject.of("lock", "a"))); // Is sent after a cancel.
        assertThat(member.asked("lock.cancel"))
                .isEqualTo(member.asked("lock.acquire").subList(0, cancels));
        TestCluster.await(client.close());
    }

    @Test
    void acquire_thatIsNotServed_failsInTime_andIsUndoneUnlessItsCallerKnowsTheLeaseId(Vertx vertx) {
        FakeMember member = new FakeMember(vertx);
        member.answer((socket, request) -> {
            if (request.getString("op").equals("lock.cancel")) {
                FakeMember.fail(socket, request, "internal");
            }
        });
        CarabinerClient client = TestCluster.await(CarabinerClient.connect(vertx, member.url()));

        try (Standstill standstill = Standstill.watched()) {
            long calledNanos = System.nanoTime();
            Future<JsonObject> named = client.call("lock.acquire", JsonObject.of("lock", "a", "leaseId", "mine"));
            Future<JsonObject> nameless = client.call("lock.acquire", JsonObject.of("lock", "b"));
            TestCluster.awaitUntil("both failures", () -> named.failed() && nameless.failed());

            // Wider than the bound, and narrower than the 10 s of other calls.
            assertThat(Duration.ofNanos(System.nanoTime() - calledNanos).minus(standstill.total()))
                    .isLessThan(Duration.ofSeconds(8));
            assertThat(List.of(named.cause(), nameless.cause()))
                    .allMatch(cause ->
                            cause instanceof OperationFailure failure && failure.code() == ErrorCode.UNAVAILABLE);
        }
        TestCluster.awaitUntil(
                "a repeated cancel", () -> member.asked("lock.cancel").size() > 1);

        // The member grants each acquire after all, on each socket that is still open.
        TestCluster.awaitUntil("the release of the late grant", () -> {
            member.asked().stream()
                    .filter(request -> request.getString("op").equals("lock.acquire"))
                    .forEach(request -> List.copyOf(member.sockets()).stream()
                            .filter(socket -> !socket.isClosed())
                            .forEach(socket -> FakeMember.succeed(
                                    socket,
                                    request,
                                    request.getJsonObject("args").copy().put("token", 7))));
            return !member.asked("lock.release").isEmpty();
        });
        TestCluster.await(client.close());

        JsonObject lease = member.asked("lock.acquire").get(1);
        assertThat(member.asked("lock.acquire"))
                .as("the same lease ids on each socket")
                .containsOnly(JsonObject.of("lock", "a", "leaseId", "mine"), lease);
        assertThat(member.asked("lock.cancel")).containsOnly(lease);
        assertThat(member.asked("lock.release")).containsOnly(lease.copy().put("token", 7));
    }
}
