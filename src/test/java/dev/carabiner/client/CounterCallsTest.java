package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.LockFailures;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests when a change of a counter that was sent is sent again. */
final class CounterCallsTest {
    private static final long SECOND_NANOS = 1_000_000_000;

    private final Calls calls = new Calls(100);
    private final Request change = new Request("counter.add", JsonObject.of(), 0, new IgnoredOutcome());
    private final long id = calls.add(change);

    @BeforeEach
    void send() {
        calls.takeNext().orElseThrow().getValue().sent(0);
    }

    @Test
    void change_refusedForLoad_isSentAgainAfterThePause() {
        assertThat(calls.removeRefused(id, LockFailures.saturated("busy"), 0)).isEmpty();

        calls.resumeAt(SECOND_NANOS - 1);
        assertThat(calls.takeNext()).isEmpty();
        calls.resumeAt(SECOND_NANOS);
        assertThat(calls.takeNext()).contains(Map.entry(id, change));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "UNAVAILABLE")
    void change_withAnyOtherError_ends(ErrorCode code) {
        assertThat(calls.removeRefused(id, new OperationFailure(code, "said"), 0))
                .contains(change);
    }

    @Test
    void change_withoutTimeForItsResponse_isNotSent() {
        assertThat(change.isTooLateToSendAt(7 * SECOND_NANOS)).isFalse();
        assertThat(change.isTooLateToSendAt(9 * SECOND_NANOS)).isTrue();
    }

    @Test
    void change_refusedTooLateForAnotherResponse_ends() {
        assertThat(calls.removeRefused(id, LockFailures.unavailable("no leader"), 7 * SECOND_NANOS))
                .contains(change);
    }

    @Test
    void change_thatALeavingMemberHasBegun_isSentAgainOnlyAfterItsRefusal() {
        assertThat(calls.drain(Set.of(Long.toString(id)))).containsExactly(id);
        assertThat(calls.removeUnrepeatable()).isEmpty();
        calls.startOver();
        assertThat(calls.takeNext()).isEmpty();

        assertThat(calls.removeRefused(id, LockFailures.unavailable("leaving"), 0))
                .isEmpty();
        calls.resumeAt(0);
        send();

        assertThat(calls.removeUnrepeatable()).containsExactly(change);
    }
}
