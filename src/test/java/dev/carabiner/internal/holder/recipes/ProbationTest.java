package dev.carabiner.internal.holder.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Participant;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests the participant with the token 2. */
final class ProbationTest {
    private static final long SECOND = 1_000_000_000;

    private final Probation probation = new Probation(Duration.ofSeconds(10), 0);

    private List<Long> counted(int second, long... tokens) {
        List<Participant> all = LongStream.of(tokens)
                .mapToObj(token -> new Participant("", token))
                .toList();
        return probation.counted(all, 2, second * SECOND).stream()
                .map(Participant::token)
                .toList();
    }

    @Test
    void newcomer_afterTwoShortLivesInARow_countsOnceItHasStayed() {
        assertThat(counted(0, 1, 2, 3, 4)).hasSize(4);
        assertThat(counted(10, 1, 2, 4, 5)).hasSize(4);

        assertThat(counted(13, 1, 2, 5)).containsExactly(1L, 2L);
        assertThat(counted(40, 1, 2, 5, 6)).containsExactly(1L, 2L, 5L);
        assertThat(counted(133, 1, 2, 5, 6, 7)).hasSize(5);
    }

    @Test
    void shortLives_ofOlderOnesOrWithAStayerBetween_beginNoProbation() {
        assertThat(counted(0, 0, 1, 2, 3, 4, 5)).hasSize(6);

        assertThat(counted(1, 2, 4, 6)).hasSize(3);
    }
}
