package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.holder.lease.Outage;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CallsTest {
    private final Calls calls = new Calls(10);

    private static Request request(String op) {
        return request(op, "a");
    }

    private static Request request(String op, String lock) {
        return new Request(op, new JsonObject().put("lock", lock), 0, new IgnoredOutcome());
    }

    private void fill(String op, int count) {
        for (int i = 0; i < count; i++) {
            assertThat(calls.add(request(op))).isPositive();
        }
    }

    @Test
    void add_beyondTheBound_isTooMany() {
        fill("lock.renew", 10);

        assertThatThrownBy(() -> calls.add(request("lock.renew")))
                .isInstanceOfSatisfying(
                        OperationFailure.class,
                        refused -> assertThat(refused.code()).isEqualTo(ErrorCode.TOO_MANY))
                .hasMessage("calls: 11 in flight (expected: at most 10)");
        assertThat(calls.addUnbounded(request("lock.cancel"))).isEqualTo(11);
    }

    @Test
    void add_ofTooManyAcquires_keepsRoomForTheRest() {
        fill("lock.acquire", 9);

        assertThatThrownBy(() -> calls.add(request("lock.acquire")))
                .hasMessage("calls of lock.acquire: 10 in flight (expected: at most 9)");
        fill("lock.renew", 1);
    }

    @Test
    void add_ofACancelForEachWait_findsRoomAndLeavesRoomForARelease() {
        fill("lock.acquire", 9);
        fill("lock.cancel", 10);
        fill("lock.release", 1);

        assertThatThrownBy(() -> calls.add(request("lock.cancel")))
                .hasMessage("calls of lock.cancel: 11 in flight (expected: at most 10)");
    }

    @Test
    void removeOverAt_takesOnlyThoseWhoseWaitEndedLongAgo() {
        Request endless = new Request("lock.acquire", JsonObject.of("wait", Long.MAX_VALUE), 0, new IgnoredOutcome());
        Request brief = request("lock.get");
        assertThat(List.of(calls.add(endless), calls.add(brief))).containsExactly(1L, 2L);

        assertThat(calls.removeOverAt(Request.RESPONSE_TIMEOUT.toNanos())).isEmpty();
        assertThat(calls.removeOverAt(Request.RESPONSE_TIMEOUT.toNanos() + 1)).containsExactly(brief);
    }

    @ParameterizedTest
    @CsvSource({
        "300, lock.acquire, 3, false",
        "300, lock.release, 3, false",
        "300, lock.acquire, 0, true",
        "300, ring.get, 3, true",
        "100, lock.acquire, 3, true"
    })
    void anyOverdueAt_inABurst_blamesNoMemberThatStillServesLocks(
            int pending, String servedOp, int servedSecond, boolean overdue) {
        Calls burst = new Calls(1_000);
        long served = burst.add(request(servedOp, "served"));
        for (int i = 0; i < pending; i++) {
            assertThat(burst.add(request("lock.release", "l" + i))).isPositive();
            burst.takeNext().ifPresent(call -> call.getValue().sent(0));
        }

        assertThat(burst.removeServed(served, TimeUnit.SECONDS.toNanos(servedSecond)))
                .isPresent();

        assertThat(burst.anyOverdueAt(TimeUnit.SECONDS.toNanos(5), Request.SILENCE_TIMEOUT))
                .isEqualTo(overdue);
    }

    @Test
    void anyOverdueAt_blamesNoMemberForACallThatOnlyAnEarlierOneGot() {
        long late = Request.SILENCE_TIMEOUT.toNanos() + 1;
        fill("lock.get", 1);
        calls.takeNext().orElseThrow().getValue().sent(0);
        assertThat(calls.anyOverdueAt(late, Request.SILENCE_TIMEOUT)).isTrue();
        assertThat(calls.holdsBackRetries()).isFalse();

        calls.startOver();

        assertThat(calls.anyOverdueAt(late, Request.SILENCE_TIMEOUT)).isFalse();
        assertThat(calls.holdsBackRetries()).isTrue();
    }

    @Test
    void remove_makesRoom_andHappensOnce() {
        fill("lock.acquire", 9);

        assertThat(calls.remove(1)).isPresent();
        assertThat(calls.remove(1)).isEmpty();
        fill("lock.acquire", 1);
        assertThatThrownBy(() -> calls.add(request("lock.acquire"))).hasMessageContaining("10 in flight");
    }

    @Test
    void removeIf_takesInOrderWhatItIsTrueOf() {
        fill("lock.acquire", 2);
        fill("lock.renew", 1);
        fill("lock.acquire", 2);

        assertThat(calls.removeIf(Request::acquires)).hasSize(4);
        assertThat(calls.all())
                .singleElement()
                .satisfies(left -> assertThat(left.getKey()).isEqualTo(3));
    }

    @Test
    void removeLongest_looksAtWhatWasSent() {
        List<Request> requests =
                List.of(request("lock.get", "b"), request("lock.get", "longer"), request("lock.get", "the longest"));
        for (Request request : requests) {
            var _ = request.message(calls.add(request), 0, 0);
        }
        requests.get(0).sent(0);
        requests.get(1).sent(0);

        assertThat(calls.removeLongest()).contains(requests.get(1));
        assertThat(calls.removeLongest()).contains(requests.get(0));
        assertThat(calls.removeLongest()).isEmpty();
    }

    @Test
    void renewal_behindOtherCalls_findsRoomInTheBoundAndInTheWindow() {
        Calls many = new Calls(SendWindow.SIZE);
        for (int i = 0; i < SendWindow.SIZE; i++) {
            assertThat(many.add(request("lock.get")))
                    .isEqualTo(many.takeNext().orElseThrow().getKey());
        }

        assertThat(many.add(request("lock.renewAll")))
                .isEqualTo(many.takeNext().orElseThrow().getKey());
    }

    @Test
    void renewal_behindManyReleases_goesFirst_andFindsTheMemberReading() {
        Calls many = new Calls(20_000);
        int sent = 0;
        for (int i = 0; i < 2_000; i++) {
            assertThat(many.add(request("lock.release"))).isPositive();
            sent += many.takeNext().isPresent() ? 1 : 0;
            if (many.takePing()) {
                many.onPingResponse();
            }
        }

        assertThat(sent).isEqualTo(SendWindow.RELEASE_LIMIT);
        assertThat(many.add(request("lock.renew")))
                .isEqualTo(many.takeNext().orElseThrow().getKey());
    }

    @Test
    void outage_endsOnlyTheAcquiresThatItHasOutlasted() {
        Calls open = new Calls(10);
        Request tried = new Request("lock.acquire", new JsonObject(), 0, new IgnoredOutcome());
        for (Request call : List.of(
                tried,
                new Request("lock.acquire", JsonObject.of("wait", 5_000), 0, new IgnoredOutcome()),
                new Request("lock.release", new JsonObject(), 0, new IgnoredOutcome()))) {
            var _ = open.add(call);
        }
        Outage outage = new Outage(1_000_000_000L, "");

        assertThat(open.removeWaitsOverAt(outage, 2_999_999_999L)).isEmpty();
        assertThat(open.removeWaitsOverAt(outage, 3_000_000_000L)).containsExactly(tried);
    }

    @ParameterizedTest
    @CsvSource({
        "lock.renew, , true",
        "lock.cancel, , true",
        "lock.get, , false",
        "lock.acquire, HELD, true",
        "lock.acquire, TIMEOUT, true",
        "lock.release, LOST, true",
        "lock.acquire, UNAVAILABLE, false",
        "entity.request, TIMEOUT, false"
    })
    void servedNanos_countsOnlyLockRequestsThatAreServed(String op, @Nullable ErrorCode error, boolean served) {
        calls.onFirstConnection(0);
        long other = calls.add(request(op));
        long nowNanos = TimeUnit.SECONDS.toNanos(1);

        assertThat(
                        error == null
                                ? calls.removeServed(other, nowNanos)
                                : calls.removeRefused(other, new OperationFailure(error, "said"), nowNanos))
                .isPresent();

        assertThat(calls.servedNanos()).hasValue(served ? nowNanos : 0);
    }
}
