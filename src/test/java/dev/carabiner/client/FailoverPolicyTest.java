package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.timing.PeerSilence;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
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
            long unused = calls.add(new Request(op, JsonObject.of("lock", "l" + i), 0, Request.IGNORED));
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

    private static long nanos(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }
}
