package dev.carabiner.internal.base.timing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PeerSilenceTest {
    private static final long SECOND = 1_000_000_000L;

    private final PeerSilence silence = new PeerSilence(Duration.ofSeconds(5), Duration.ofSeconds(15), 0);

    @Test
    void aPeerThatAnswersItsPings_isNeverGone() {
        for (int second = 1; second <= 60; second++) {
            if (silence.takePing(second * SECOND)) {
                silence.onReceived(second * SECOND + 1);
            }
            assertThat(silence.isGone(second * SECOND + 2)).isFalse();
        }
    }

    @Test
    void aPeerThatAnswersNothing_isGoneAfterTheSilence() {
        int gone = 0;
        for (int second = 1; gone == 0; second++) {
            var _ = silence.takePing(second * SECOND);
            gone = silence.isGone(second * SECOND) ? second : 0;
        }
        assertThat(gone).isEqualTo(16);
    }

    @Test
    void afterAPauseOfThisProcess_thePeerHasTimeToAnswer() {
        assertThat(silence.isOverdue(60 * SECOND)).isTrue();
        assertThat(silence.isGone(60 * SECOND)).isFalse();
        assertThat(silence.takePing(60 * SECOND)).isTrue();
        assertThat(silence.isGone(64 * SECOND)).isFalse();
        assertThat(silence.isGone(66 * SECOND)).isTrue();
    }
}
