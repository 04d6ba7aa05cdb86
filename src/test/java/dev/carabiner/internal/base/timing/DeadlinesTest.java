package dev.carabiner.internal.base.timing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.ports.ManualTime;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeadlinesTest {
    private static final Duration LIMIT = Duration.ofMillis(100);

    private final ManualTime time = new ManualTime();
    private final Deadlines deadlines = new Deadlines(time);
    private final Promise<String> call = Promise.promise();

    @Test
    void within_answerInTime_isTheAnswer_andTheTimerIsGone() {
        Future<String> bounded = deadlines.within(LIMIT, "read", call.future());
        time.passMillis(99);
        assertThat(bounded.isComplete()).isFalse();
        call.complete("here");
        assertThat(bounded.result()).isEqualTo("here");
        assertThat(time.pendingMillis()).isEmpty();
    }

    @Test
    void within_failureInTime_isTheFailure() {
        Future<String> bounded = deadlines.within(LIMIT, "read", call.future());
        IllegalStateException failure = new IllegalStateException("broken");
        call.fail(failure);
        assertThat(bounded.cause()).isSameAs(failure);
        assertThat(time.pendingMillis()).isEmpty();
    }

    @Test
    void within_noAnswer_failsUnavailable_andALateAnswerChangesNothing() {
        Future<String> bounded = deadlines.within(LIMIT, "read", call.future());
        time.passMillis(100);
        assertThat(bounded.cause())
                .isInstanceOfSatisfying(
                        OperationFailure.class,
                        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE))
                .hasMessage("read: no response within 100 ms");
        call.complete("late");
        assertThat(bounded.failed()).isTrue();
    }

    @Test
    void within_answeredAlready_takesNoTimer() {
        assertThat(deadlines
                        .within(LIMIT, "read", Future.succeededFuture("at once"))
                        .result())
                .isEqualTo("at once");
        assertThat(time.pendingMillis()).isEmpty();
    }

    @Test
    void close_endsThisWaitAndLaterOnes() {
        Future<String> open = deadlines.within(LIMIT, "read", call.future());
        IllegalStateException why = new IllegalStateException("closed");
        deadlines.close(why);
        assertThat(open.cause()).isSameAs(why);
        assertThat(deadlines.within(LIMIT, "read", call.future()).cause()).isSameAs(why);
        assertThat(time.pendingMillis()).isEmpty();
        call.complete("late");
    }

    @Test
    void hedged_whenEachReadIsLate_takesTheFirstAnswer() {
        List<Promise<String>> reads = new ArrayList<>();
        Future<String> value = hedged(reads);
        time.passMillis(250);

        reads.get(0).complete("late");

        assertThat(value.result()).isEqualTo("late");
        assertThat(reads).hasSize(3);
        assertThat(time.pendingMillis()).isEmpty();
    }

    @Test
    void hedged_withoutAnyAnswer_failsAfterFiveAttempts() {
        List<Promise<String>> reads = new ArrayList<>();
        Future<String> value = hedged(reads);

        time.passMillis(1_000);

        assertThat(value.cause()).hasMessage("read: no response within 500 ms");
        assertThat(reads).hasSize(5);
    }

    private Future<String> hedged(List<Promise<String>> reads) {
        return deadlines.hedged(LIMIT, "read", () -> {
            Promise<String> read = Promise.promise();
            reads.add(read);
            return read.future();
        });
    }
}
