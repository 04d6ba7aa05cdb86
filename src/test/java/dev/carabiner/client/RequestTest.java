package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RequestTest {
    private final List<JsonObject> results = new ArrayList<>();
    private final Request.Outcome outcome = new Request.Outcome() {
        @Override
        public void succeeded(JsonObject result) {
            results.add(result);
        }

        @Override
        public void failed(OperationFailure failure) {}
    };

    private Request request(String op, JsonObject args) {
        return new Request(op, args, at(0), outcome);
    }

    private Request acquire(int wait) {
        return request("lock.acquire", lock().put("wait", wait).put("leaseId", "mine"));
    }

    private static JsonObject lock() {
        return new JsonObject().put("lock", "a");
    }

    private static long at(long millis) {
        return Long.MAX_VALUE - 1_000_000L + Duration.ofMillis(millis).toNanos(); // It wraps, as a real clock may.
    }

    private static JsonObject args(String message) {
        return new JsonObject(message).getJsonObject("args");
    }

    @Test
    void message_ofAReleaseSentAgain_hasWhatIsLeftOfTheMinimumHold() {
        Request request = request("lock.release", lock().put("after", 55_000));

        assertThat(args(request.message(3, at(5), 0)).getLong("after")).isEqualTo(55_000);
        request.sent(at(5));
        assertThat(args(request.message(3, at(4_000), 0)).getLong("after")).isEqualTo(51_000);
        assertThat(args(request.message(3, at(60_000), 0)).getLong("after")).isEqualTo(1);
    }

    @Test
    void message_sentAgain_hasTheSameIdsAndWhatIsLeftOfTheWait() {
        Request request = acquire(5_000);

        assertThat(new JsonObject(request.message(3, at(0), 0)))
                .isEqualTo(new JsonObject()
                        .put("id", 3)
                        .put("op", "lock.acquire")
                        .put("args", lock().put("wait", 5_000).put("leaseId", "mine")));
        assertThat(args(request.message(3, at(1_200), 0)))
                .isEqualTo(lock().put("wait", 3_800).put("leaseId", "mine"));
        assertThat(args(request.message(3, at(9_000), 0)).getInteger("wait"))
                .as("still a wait, so that it ends in a timeout")
                .isEqualTo(1);
    }

    @Test
    void messageToAnEntity_isNotSentAfterItsWait() {
        Request message = request("entity.request", JsonObject.of("wait", 1_000));

        assertThat(message.isTooLateToSendAt(at(999))).isFalse();
        assertThat(message.isTooLateToSendAt(at(1_000))).isTrue();
        assertThat(acquire(1_000).isTooLateToSendAt(at(1_000))).isFalse();
    }

    @Test
    void message_ofATry_neverWaits() {
        assertThat(args(acquire(0).message(1, at(500), 0)).getInteger("wait")).isZero();
    }

    @Test
    void message_withAMalformedWait_leavesItToTheMember() {
        Request request = request("lock.acquire", lock().put("wait", "long"));

        assertThat(args(request.message(1, at(10), 0)).getString("wait")).isEqualTo("long");
        assertThat(request.isOverAt(at(10_001))).isTrue();
    }

    @Test
    void isRepeatable_exceptWhatMayHitASuccessor() {
        assertThat(acquire(0).isRetryable()).isTrue();
        for (String op :
                List.of("lock.renew", "lock.release", "lock.cancel", "lock.check", "lock.get", "watch.start")) {
            assertThat(request(op, lock()).isRetryable()).as(op).isTrue();
        }
        assertThat(request("lock.break", lock().put("leaseId", "x")).isRetryable())
                .isTrue();
        assertThat(request("lock.break", lock()).isRetryable()).isFalse();
        assertThat(request("members.drain", new JsonObject().put("name", "b")).isRetryable())
                .isFalse();
        assertThat(request("lock.steal", lock()).isRetryable()).isFalse();
    }

    @Test
    void isOverdueAt_countsFromTheLastPresentationAndTheWait() {
        Request request = acquire(5_000);
        assertThat(request.isOverdueAt(at(60_000), Request.SILENCE_TIMEOUT))
                .as("never sent")
                .isFalse();
        request.sent(at(0));

        assertThat(request.isOverdueAt(at(9_000), Request.SILENCE_TIMEOUT)).isFalse();
        assertThat(request.isOverdueAt(at(9_001), Request.SILENCE_TIMEOUT)).isTrue();
        request.sent(at(9_001));
        assertThat(request.isOverdueAt(at(13_000), Request.SILENCE_TIMEOUT)).isFalse();
        assertThat(request.isOverdueAt(at(13_002), Request.SILENCE_TIMEOUT)).isTrue();
        assertThat(request.isOverAt(at(15_000))).isFalse();
        assertThat(request.isOverAt(at(15_001))).isTrue();
    }

    @Test
    void succeed_afterTheSecondPresentation_countsTheWaitFromTheCall() {
        Request request = acquire(5_000);
        request.sent(at(0));
        request.sent(at(2_000));
        request.succeed(new JsonObject().put("waited", 30));

        assertThat(results).containsExactly(new JsonObject().put("waited", 2_030));
    }

    @Test
    void copied_ofWhatIsNoJson_isABadRequest() {
        JsonObject args = lock().put("x", new Object());

        assertThatThrownBy(() -> Request.copied(args))
                .isInstanceOf(OperationFailure.class)
                .hasMessageContaining("args: not JSON");
    }

    @Test
    void copied_ofANumberThatJsonLacks_isABadRequest() {
        JsonObject args = JsonObject.of("message", JsonObject.of("rates", JsonArray.of(0.5, Double.NaN)));

        assertThatThrownBy(() -> Request.copied(args))
                .isInstanceOf(OperationFailure.class)
                .hasMessage("args.message.rates[1]: NaN (expected: a finite number)");
    }

    @Test
    void holding_isCutToWhatTheMemberOfEachConnectionTakes() {
        JsonArray holding = new JsonArray(Collections.nCopies(100, JsonObject.of("lock", "held", "token", 1)));
        Request request = request("lock.acquire", lock().put("holding", holding));

        assertThat(args(request.message(1, at(0), 0)).containsKey("holding")).isFalse();
        assertThat(args(request.message(1, at(0), 1_024)).getJsonArray("holding"))
                .hasSize(25);
        assertThat(args(request.message(1, at(0), 65_536)).getJsonArray("holding"))
                .hasSize(100);
    }
}
