package dev.carabiner.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReadinessHistoryTest {
    private static final List<String> LOST = List.of("no majority");
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private ReadinessHistory ready = ReadinessHistory.NEW;

    private List<String> check(boolean works, boolean othersWork, long seconds) {
        ready = ready.after(works, othersWork, seconds * SECOND);
        return ready.reasonsNotReady(works ? List.of() : LOST, seconds * SECOND);
    }

    @Test
    void objections_beforeTheMemberHasWorked_areAllObstacles() {
        assertThat(check(false, false, 0)).isEqualTo(LOST);
        assertThat(check(false, true, 100)).isEqualTo(LOST);
        assertThat(check(true, true, 101)).isEmpty();
    }

    @Test
    void objections_whileNoMemberWorks_areNone() {
        assertThat(check(true, true, 0)).isEmpty();
        assertThat(check(false, false, 1)).isEmpty();
        assertThat(check(false, false, 1_000)).isEmpty();
    }

    @Test
    void objections_ofAMemberThatFailsAlone_comeAfterHalfAMinute() {
        assertThat(check(true, true, 0)).isEmpty();
        assertThat(check(false, true, 10)).isEmpty();
        assertThat(check(false, true, 39)).isEmpty();
        assertThat(check(false, true, 40)).isEqualTo(LOST);
        assertThat(check(true, true, 41)).isEmpty();
        assertThat(check(false, true, 42)).isEmpty();
    }

    @Test
    void objections_afterATimeInWhichNoMemberWorked_beginAnew() {
        assertThat(check(true, true, 0)).isEmpty();
        assertThat(check(false, true, 10)).isEmpty();
        assertThat(check(false, false, 30)).isEmpty();
        assertThat(check(false, true, 45)).isEmpty();
    }
}
