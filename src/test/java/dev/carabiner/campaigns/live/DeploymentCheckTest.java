package dev.carabiner.campaigns.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.campaigns.live.PodEvent.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeploymentCheckTest {
    private static final long KILL_OF_A_NANOS = 100;

    @Test
    void doubleGrants_grantDuringAHold_countsOnlyThatOne() {
        DeploymentCheck check =
                check(List.of(granted(10), releasing(20)), List.of(granted(19), releasing(21), granted(22)));

        assertThat(check.doubleGrants()).isOne();
        assertThat(check.isClean()).isFalse();
    }

    @Test
    void doubleGrants_killedHolder_holdsUntilTheKill() {
        assertThat(check(List.of(granted(10)), List.of(granted(KILL_OF_A_NANOS - 1)))
                        .doubleGrants())
                .isOne();
        assertThat(check(List.of(granted(10)), List.of(granted(KILL_OF_A_NANOS)))
                        .doubleGrants())
                .isZero();
    }

    @Test
    void counts_ofConcurrentCalls_mayArriveInAnyOrderButNotTwice() {
        assertThat(check(List.of(counted(1, 9, 5)), List.of(counted(2, 3, 6))).isClean())
                .isTrue();
        assertThat(check(List.of(counted(1, 9, 5)), List.of(counted(2, 3, 5))).repeatedCounts())
                .isOne();
    }

    @Test
    void counterFall_toACountThatNobodySaw_isFound() {
        DeploymentCheck check = check(List.of(counted(1, 2, 9)), List.of(counted(3, 4, 7)));

        assertThat(check.counterFall()).isEqualTo(3);
        assertThat(check.counterWasReset()).isFalse();
        assertThat(check.isClean()).isFalse();
    }

    @Test
    void counterWasReset_firstCountAgain_isTrue() {
        assertThat(check(List.of(counted(1, 2, 1)), List.of(counted(3, 4, 1))).counterWasReset())
                .isTrue();
    }

    @Test
    void lostEntries_ofTheLatestCount_areThoseStoredBeforeItsCall() {
        List<PodEvent> writer = List.of(new PodEvent(Kind.STORED, 1, 1, "100"), new PodEvent(Kind.FOUND, 2, 3, "100"));
        List<PodEvent> reader = List.of(new PodEvent(Kind.STORED, 5, 5, "100"), new PodEvent(Kind.FOUND, 6, 7, "193"));

        assertThat(check(writer, reader.subList(0, 1)).lostEntries()).isZero();
        assertThat(check(writer, reader).lostEntries()).isEqualTo(7);
    }

    @Test
    void hazelcast_viewsWithoutEachOther_areASplit() {
        DeploymentCheck joined = check(List.of(view(1, "a"), view(3, "a,b")), List.of(view(2, "a,b")));
        DeploymentCheck merged = check(List.of(view(1, "a"), view(3, "a,b")), List.of(view(2, "b"), view(3, "a,b")));
        DeploymentCheck parted = check(List.of(view(1, "a,b"), view(3, "a")), List.of(view(2, "a,b"), view(4, "b")));

        assertThat(List.of(joined, merged, parted))
                .map(DeploymentCheck::hazelcastWasSplit)
                .containsExactly(false, true, true);
        assertThat(List.of(joined, merged, parted))
                .map(DeploymentCheck::hazelcastStartedSplit)
                .containsExactly(false, true, false);
    }

    private static DeploymentCheck check(List<PodEvent> a, List<PodEvent> b) {
        return new DeploymentCheck(List.of(new PodHistory("a", a, KILL_OF_A_NANOS), new PodHistory("b", b, 200)));
    }

    private static PodEvent granted(long nanos) {
        return new PodEvent(Kind.GRANTED, 0, nanos, "");
    }

    private static PodEvent releasing(long nanos) {
        return new PodEvent(Kind.RELEASING, nanos, nanos, "");
    }

    private static PodEvent counted(long dueNanos, long nanos, long count) {
        return new PodEvent(Kind.COUNTED, dueNanos, nanos, Long.toString(count));
    }

    private static PodEvent view(long nanos, String members) {
        return new PodEvent(Kind.VIEW, nanos, nanos, members);
    }
}
