package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.timing.PeerSilence;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FailoverPolicyTest {
    private final Calls calls = new Calls(1_000);
    private final PeerSilence silence = new PeerSilence(Duration.ofMillis(1_200), Duration.ofSeconds(3), 0);

    @ParameterizedTest
    @CsvSource({
        "lock.renew, 1,   false, 2000, true",
        "lock.renew, 1,   false, 1800, false",
        "lock.renew, 1,   true,  2000, false",
        "lock.renew, 300, false, 2000, false",
        "lock.get,   1,   false, 2000, false"
    })
    void risksLease_atAPausedMember_onlyWithALateRenewalOutsideABurst(
            String op, int count, boolean pong, long millis, boolean expected) {
        for (int i = 0; i < count; i++) {
            var _ = calls.add(new Request(op, JsonObject.of("lock", "l" + i), 0, new IgnoredOutcome()));
            calls.takeNext().orElseThrow().getValue().sent(0);
        }
        assertThat(silence.takePing(nanos(1_300))).isTrue();
        if (pong) {
            silence.onReceived(nanos(1_400));
        }

        long now = nanos(millis);

        assertThat(new FailoverPolicy(() -> true).risksLease(calls, silence.isSuspect(now), now))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"200, true", "201, false"})
    void risksLease_withALateBulkRenewal_onlyForFewLeases(int count, boolean expected) {
        JsonArray leases = new JsonArray(Collections.nCopies(count, JsonObject.of("lock", "a", "leaseId", "b")));
        var _ = calls.add(new Request(
                "lock.renewAll", JsonObject.of("leases", leases, "timeout", 8_000), 0, new IgnoredOutcome()));
        calls.takeNext().orElseThrow().getValue().sent(0);

        assertThat(new FailoverPolicy(() -> true).risksLease(calls, false, nanos(6_000)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"counter.add, 8900, false", "counter.add, 9100, true", "members.drain, 9100, false"})
    void isOverdue_atAStuckMember_countsAChangeOnlyShortlyBeforeItIsGivenUp(String op, long millis, boolean expected) {
        var _ = calls.add(new Request(op, JsonObject.of("counter", "c"), 0, new IgnoredOutcome()));
        calls.takeNext().orElseThrow().getValue().sent(0);
        FailoverPolicy policy = new FailoverPolicy(() -> true);
        var _ = policy.takeProbe(calls, nanos(6_050));

        assertThat(policy.isOverdue(calls, nanos(millis))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void keepsRefusing_afterASecond_onlyAtAMemberThatHasNotJoined(boolean hasJoined, boolean expected) {
        FailoverPolicy policy = new FailoverPolicy(() -> hasJoined);
        for (long millis = 0; millis <= 1_200; millis += 600) {
            policy.onResponse(true, nanos(millis));
        }

        assertThat(policy.keepsRefusing(nanos(1_200))).isEqualTo(expected);
    }

    private static long nanos(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }
}
