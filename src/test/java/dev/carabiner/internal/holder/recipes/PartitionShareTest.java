package dev.carabiner.internal.holder.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PartitionShareTest {
    private static final long SECOND = 1_000_000_000;

    private static PartitionShare share(int count, int rank, int participants) {
        PartitionShare share = new PartitionShare(count);
        share.onGroupChanged(rank, participants);
        return share;
    }

    @Test
    void partition_thatStaysFree_isAdoptedAndOfferedAgainEverMoreRarely() {
        PartitionShare share = share(4, 0, 2);
        assertThat(share.choose(List.of(3), 2, 0)).isEmpty();
        assertThat(share.choose(List.of(3), 2, 5 * SECOND)).containsExactly(3);
        assertThat(limitAt(share, 34)).isEqualTo(3);
        assertThat(limitAt(share, 35)).isEqualTo(2);

        assertThat(share.choose(List.of(0), 2, 35 * SECOND)).isEmpty();
        assertThat(share.choose(List.of(0), 2, 40 * SECOND)).containsExactly(0);
        assertThat(limitAt(share, 99)).isEqualTo(3);
        assertThat(limitAt(share, 100)).isEqualTo(2);
    }

    private static int limitAt(PartitionShare share, int seconds) {
        assertThat(share.choose(List.of(), 3, seconds * SECOND)).isEmpty();
        return share.limit();
    }

    @Test
    void partition_thatDidNotStart_isLeftToTheOthersIfThereAreAny() {
        PartitionShare share = share(4, 0, 2);
        share.failed(0, 0);
        assertThat(share.choose(List.of(0, 1), 0, 14 * SECOND)).containsExactly(1);
        assertThat(share.choose(List.of(0), 1, 15 * SECOND)).containsExactly(0);

        PartitionShare alone = share(4, 0, 1);
        alone.failed(0, 0);
        assertThat(alone.choose(List.of(0), 3, 0)).containsExactly(0);
    }

    @Test
    void participants_thatSeeTheSameFreePartitions_askForDifferentOnes() {
        List<Integer> free = List.of(1, 4, 7);
        assertThat(IntStream.range(0, 3).boxed().flatMap(rank -> share(12, rank, 3).choose(free, 3, 0).stream()))
                .isEqualTo(free);
    }
}
