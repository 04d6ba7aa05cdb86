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
        assertThat(share.choose(List.of(3), 2, true, 0)).isEmpty();
        assertThat(share.choose(List.of(3), 2, true, 5 * SECOND)).containsExactly(3);
        assertThat(limitAt(share, 34)).isEqualTo(3);
        assertThat(limitAt(share, 35)).isEqualTo(2);

        assertThat(share.choose(List.of(0), 2, true, 35 * SECOND)).isEmpty();
        assertThat(share.choose(List.of(0), 2, true, 40 * SECOND)).containsExactly(0);
        assertThat(limitAt(share, 99)).isEqualTo(3);
        assertThat(limitAt(share, 100)).isEqualTo(2);
    }

    @Test
    void newcomer_leavesEachFreePartitionToTheOlderOnesForAMoment() {
        PartitionShare share = share(4, 1, 2);
        PartitionShare oldest = share(4, 0, 2);
        share.setNew(true);
        oldest.setNew(true);

        assertThat(oldest.choose(List.of(0), 0, false, 0)).containsExactly(0);
        assertThat(share.choose(List.of(0), 0, false, 0)).isEmpty();
        assertThat(share.choose(List.of(0, 1), 0, false, SECOND)).containsExactly(0);
        assertThat(share.yields(SECOND)).isTrue();
        share.setNew(false);
        assertThat(share.choose(List.of(2), 1, true, 2 * SECOND)).containsExactly(2);
    }

    private static int limitAt(PartitionShare share, int seconds) {
        assertThat(share.choose(List.of(), 3, true, seconds * SECOND)).isEmpty();
        return share.limit();
    }

    @Test
    void partition_thatDidNotStart_isLeftToTheOthersIfThereAreAny() {
        PartitionShare share = share(4, 0, 2);
        share.failed(0, 0);
        assertThat(share.choose(List.of(0, 1), 0, true, 14 * SECOND)).containsExactly(1);
        assertThat(share.choose(List.of(0), 1, true, 15 * SECOND)).containsExactly(0);

        PartitionShare alone = share(4, 0, 1);
        alone.failed(0, 0);
        assertThat(alone.choose(List.of(0), 3, true, 0)).containsExactly(0);
    }

    @Test
    void participants_thatSeeTheSameFreePartitions_askForDifferentOnes() {
        List<Integer> free = List.of(1, 4, 7);
        assertThat(IntStream.range(0, 3).boxed().flatMap(rank -> share(12, rank, 3).choose(free, 3, true, 0).stream()))
                .isEqualTo(free);
    }

    @Test
    void participant_thatRests_takesOnlyWhatTheOthersLeave_untilSomethingRuns() {
        PartitionShare share = share(4, 0, 2);
        share.rest(0);

        assertThat(share.choose(List.of(1), 0, false, 0)).isEmpty();
        assertThat(share.choose(List.of(1, 2), 0, false, 15 * SECOND)).containsExactly(1);
        assertThat(share.choose(List.of(2), 1, true, 16 * SECOND)).containsExactly(2);
    }

    @Test
    void rest_afterAnotherFailure_isTwiceAsLong() {
        PartitionShare share = share(4, 0, 2);
        share.rest(0);
        share.rest(SECOND);
        assertThat(share.choose(List.of(0), 0, false, 30 * SECOND)).containsExactly(0);
        share.rest(30 * SECOND);

        assertThat(share.choose(List.of(1), 0, false, 89 * SECOND)).isEmpty();
        assertThat(share.choose(List.of(1), 0, false, 90 * SECOND)).containsExactly(1);
    }

    @Test
    void adoption_amongManyParticipants_doublesInEachRound() {
        PartitionShare share = share(100, 0, 100);
        List<Integer> free = IntStream.range(1, 100).boxed().toList();
        assertThat(share.choose(free, 1, true, 0)).isEmpty();

        assertThat(IntStream.of(1, 2, 3, 5)
                        .map(running ->
                                share.choose(free, running, true, 5 * SECOND).size()))
                .containsExactly(1, 1, 2, 4);
    }
}
