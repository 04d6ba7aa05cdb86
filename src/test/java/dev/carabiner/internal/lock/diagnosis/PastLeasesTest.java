package dev.carabiner.internal.lock.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class PastLeasesTest {
    private static final LockName QUIET = new LockName("quiet");

    private final PastLeases past = new PastLeases(50_000);
    private long now;

    private static PastLease endedAt(long millis) {
        return new PastLease("holder", millis, LockMode.EXCLUSIVE, millis, millis, LockChange.Cause.RELEASED);
    }

    private void add(LockName lock) {
        now++;
        past.add(lock, endedAt(now));
        assertThat(past.bytes()).isLessThanOrEqualTo(50_000);
    }

    @Test
    void busyLocks_pushOutOnlyTheirOwn() {
        for (int i = 0; i < 20_000; i++) {
            add(i % 5_000 == 0 ? QUIET : new LockName("busy-" + i % 7));
        }

        assertThat(past.newestFirst(QUIET).map(PastLease::token)).containsExactly(15_001L, 10_001L, 5_001L, 1L);
        assertThat(past.droppedMillis(QUIET)).isZero();
        assertThat(past.droppedMillis(new LockName("busy-0"))).isGreaterThan(19_000);
    }

    @Test
    void floodOfNames_leavesALockThatIsUsedAgainItsLeases() {
        add(QUIET);
        IntStream.range(0, 20_000).forEach(i -> add(i % 1_000 == 0 ? QUIET : new LockName("once-" + i)));

        assertThat(past.newestFirst(QUIET)).hasSize(21);
    }

    @Test
    void leases_addedLateOrTwice_standOnceAndInTheOrderOfTheirEnds() {
        LongStream.of(5, 2, 9, 2, 7, 9).forEach(at -> past.add(QUIET, endedAt(at)));

        assertThat(past.newestFirst(QUIET).map(PastLease::token)).containsExactly(9L, 7L, 5L, 2L);
    }

    @Test
    void notes_ofLeasesThatAreHere_countTowardTheLimit() {
        Optional<BreakNote> note = Optional.of(new BreakNote("ops", "http", "r".repeat(256)));
        LongStream.rangeClosed(1, 300).forEach(at -> past.add(QUIET, endedAt(at)));
        LongStream.rangeClosed(201, 300)
                .forEach(at -> past.add(QUIET, endedAt(at).with(note)));

        assertThat(past.bytes()).isLessThanOrEqualTo(50_000);
        assertThat(past.newestFirst(QUIET))
                .hasSizeBetween(50, 60)
                .allMatch(lease -> lease.note().equals(note));
    }

    @Test
    void floodOfOlderNames_leavesANewerLockItsLease() {
        past.add(QUIET, endedAt(5_000));
        LongStream.range(1, 1_000).forEach(at -> past.add(new LockName("once-" + at), endedAt(at)));

        assertThat(past.newestFirst(QUIET)).hasSize(1);
    }

    @Test
    void lock_thatAFloodOfNamesHasPushedOut_saysSo() {
        add(QUIET);
        IntStream.range(0, 1_000).forEach(i -> add(new LockName("once-" + i)));
        add(QUIET);

        assertThat(past.newestFirst(QUIET)).hasSize(1);
        assertThat(past.droppedMillis(QUIET)).isPositive();
    }
}
