package dev.carabiner.internal.entities;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AdmissionTest {
    private static final long MILLI = 1_000_000;
    private static final List<Integer> CLOSED = List.of(Admission.CLOSED, Admission.CLOSED);

    private final Admission admission = new Admission(0);
    private boolean closesAdvance;

    private static Step step(Step.Kind kind, int depth, long beganMillis) {
        return new Step(kind, depth, beganMillis * MILLI, new InstanceLimit(1));
    }

    private static Step calling(int depth, long beganMillis) {
        Step step = step(Step.Kind.HANDLE, depth, beganMillis);
        step.callBegan(beganMillis * MILLI);
        return step;
    }

    /** Returns the least depths for this member and for the others. */
    private List<Integer> at(long millis, Step... steps) {
        admission.update(Stream.of(steps), closesAdvance, millis * MILLI);
        return List.of(admission.leastDepth(true), admission.leastDepth(false));
    }

    @Test
    void stepThatWaits_admitsEverMore() {
        Step step = calling(2, 0);

        assertThat(at(99, step)).isEqualTo(CLOSED);
        assertThat(at(100, step)).containsExactly(3, 3);
        assertThat(at(200, step)).containsExactly(1, 1);
        assertThat(at(5_000, step)).containsExactly(0, 1);
        assertThat(at(10_000, step)).containsExactly(0, 0);
    }

    @Test
    void stepThatGotIn_doesNotProlongTheOpening_andWaitsLongerInTheNext() {
        Step first = calling(0, 0);
        assertThat(at(100, first)).containsExactly(1, 1);
        Step admitted = calling(1, 150);
        first.end();

        assertThat(at(400, admitted)).isEqualTo(CLOSED);
        assertThat(at(500, admitted)).containsExactly(2, 2);
        assertThat(at(550, admitted)).containsExactly(1, 1);
    }

    @Test
    void overrun_lengthensTheNextWait() {
        Step slow = step(Step.Kind.HANDLE, 0, 0);
        assertThat(at(5_000, slow)).containsExactly(0, 1);
        Step next = step(Step.Kind.HANDLE, 0, 6_000);
        slow.end();

        assertThat(at(7_000, next)).isEqualTo(CLOSED);
        assertThat(at(13_999, next)).isEqualTo(CLOSED);
        assertThat(at(14_000, next)).containsExactly(0, 1);
    }

    @Test
    void close_whileOtherClosesAdvance_isNotOverdue() {
        Step close = step(Step.Kind.CLOSE, 0, 0);
        closesAdvance = true;

        assertThat(at(14_000, close)).isEqualTo(CLOSED);
        assertThat(at(15_000, close)).containsExactly(0, 1);
    }

    @Test
    void blockers_oneAfterTheOther_keepMessagesOutForTwentySecondsAtMost() {
        assertThat(at(20_000, calling(0, 19_900))).containsExactly(0, 0);
    }
}
