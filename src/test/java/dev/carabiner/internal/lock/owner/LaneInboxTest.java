package dev.carabiner.internal.lock.owner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.MessagePart;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LaneInboxTest {
    private final ManualTime time = new ManualTime();
    private final InboxMemory memory = new InboxMemory(0);
    private final LaneInbox inbox =
            new LaneInbox(new Watermarks(LockLimits.DEFAULT), memory, time::nanoTime, "draining"::equals);
    private long attempts;

    private AttemptId next() {
        return new AttemptId("c", ++attempts);
    }

    private LockCommand acquire(int number, long waitedMillis) {
        LeaseRequest large = new LeaseRequest(
                LockTestCluster.key("a" + number), LockMode.SHARED, 1, 1, 1, "", "x".repeat(1_000), "");
        return new LockCommand.Acquire(next(), number, large, true, Optional.empty(), waitedMillis);
    }

    private LockCommand release(String id) {
        return new LockCommand.Release(next(), LockTestCluster.key(id), Optional.empty(), Principal.ANYBODY);
    }

    private void offer(LockCommand command) {
        assertThat(inbox.offer(command)).isEmpty();
    }

    @Test
    void next_ofMoreThanFits_letsAReleasePassAllButItsOwnAcquire() {
        List<LockCommand> acquires =
                IntStream.range(0, 5).mapToObj(i -> acquire(i, 0)).toList();
        LockCommand own = release("a4");
        LockCommand other = release("other");
        acquires.forEach(this::offer);
        offer(own);
        offer(other);

        assertThat(inbox.next(4)).containsExactly(acquires.get(0), acquires.get(1), other);
        assertThat(inbox.next(4)).containsExactly(acquires.get(2), acquires.get(3), acquires.get(4), own);
        assertThat(memory.bytes).isZero();
    }

    @Test
    void offer_ofCopiesOfReleasesAndBreaks_takesEachAttemptOnceInAnyOrder() {
        LeaseKey key = LockTestCluster.key("a");
        LockCommand release = release("a");
        LockCommand releaseLater = new LockCommand.ReleaseAfter(next(), key, Optional.empty(), 1, Principal.ANYBODY);
        LockCommand breaking = new LockCommand.Break(next(), key.lock(), List.of(), "stuck");

        List.of(breaking, release, breaking, releaseLater, release, releaseLater)
                .forEach(this::offer);

        assertThat(inbox.next(1_000)).containsExactly(breaking, release, releaseLater);
    }

    @Test
    void offer_ofACopyFromBeforeTheReplayWindow_dropsItButTakesARetry() {
        LockCommand first = release("a");
        offer(first);
        assertThat(inbox.next(1_000)).containsExactly(first);
        for (int i = 0; i < 10_000; i++) {
            offer(release("other" + i));
            assertThat(inbox.next(1_000)).hasSize(1);
        }

        LockCommand retry = release("a");
        offer(first);
        offer(retry);

        assertThat(inbox.next(1_000)).containsExactly(retry);
    }

    @Test
    void offer_ofAllReleasesThatCanBeInFlight_inReverse_dropsNone() {
        List<LockCommand> releases =
                IntStream.range(0, 1_536).mapToObj(i -> release("a" + i)).toList();

        for (int i = releases.size() - 1; i >= 0; i--) {
            offer(releases.get(i));
            assertThat(inbox.next(1_000)).containsExactly(releases.get(i));
        }
    }

    @Test
    void offer_ofRepeatsInAnOutage_keepsOnlyTheNewest() {
        List<LockCommand> round = List.of();
        for (int second = 1; second <= 100; second++) {
            AttemptId origin = next();
            round = List.of(
                    new LockCommand.Reclaim(origin, new MessagePart(0, 2), List.of()),
                    new LockCommand.Reclaim(origin, new MessagePart(1, 2), List.of()),
                    acquire(1, second * 1_000L));
            round.forEach(this::offer);
        }

        assertThat(inbox.reclaims()).isEqualTo(2);
        assertThat(inbox.next(1_000)).isEqualTo(round);
        assertThat(inbox.reclaims()).isZero();
    }

    @Test
    void offer_beyondTheBytesOfTheMember_refusesAcquiresButNeitherReleasesNorOtherShards() {
        int taken = 0;
        while (inbox.offer(acquire(taken, 0)).isEmpty()) {
            taken++;
        }
        assertThat(taken * 1_000L).isBetween(memory.limitBytes / 2, memory.limitBytes);

        offer(release("other"));
        assertThat(new LaneInbox(new Watermarks(LockLimits.DEFAULT), memory, time::nanoTime, "draining"::equals)
                        .offer(acquire(0, 0)))
                .isEmpty();
        assertThat(inbox.drain()).hasSize(taken + 1);
        assertThat(memory.bytes).isLessThan(2_000);
    }

    @Test
    void offer_inALongOutage_dropsWhatWasGivenUpButNoWait() {
        LockCommand wait = acquire(1, 0);
        offer(wait);
        for (int second = 0; second < 60; second++) {
            IntStream.range(0, 1_000).forEach(i -> offer(release("r" + i)));
            time.passMillis(1_000);
        }

        assertThat(inbox.size()).isLessThan(10_000);
        assertThat(inbox.next(1)).containsExactly(wait);
    }

    @Test
    void offer_ofReclaimsOfAMemberThatDrains_keepsTheEarlierOne() {
        List<LockCommand> rounds = List.of(
                new LockCommand.Reclaim(new AttemptId("draining", 1), new MessagePart(0, 1), List.of()),
                new LockCommand.Reclaim(new AttemptId("draining", 2), new MessagePart(0, 1), List.of()));

        rounds.forEach(this::offer);

        assertThat(inbox.next(1_000)).isEqualTo(rounds);
    }

    @Test
    void next_ofANewOwner_takesRenewalsFirst_andThenBatchesThatDouble() {
        IntStream.range(0, 20).forEach(i -> offer(release("r" + i)));
        LockCommand behindItsRelease = renewal("r19");
        LockCommand renewal = renewal("other");
        LockCommand reclaim = new LockCommand.Reclaim(next(), new MessagePart(0, 1), List.of());
        List.of(behindItsRelease, renewal, reclaim).forEach(this::offer);

        inbox.startSlowly();

        assertThat(inbox.next(1_000)).hasSize(6).endsWith(renewal, reclaim);
        assertThat(inbox.next(1_000)).hasSize(8);
        assertThat(inbox.next(1_000)).hasSize(9).endsWith(behindItsRelease);
        IntStream.range(0, 100).forEach(i -> offer(release("later" + i)));
        assertThat(inbox.next(1_000)).hasSize(100);
    }

    @Test
    void next_ofANewOwnerWithManyRenewals_growsOnlyByOne() {
        IntStream.range(0, 20).forEach(i -> offer(acquire(i, 0)));
        IntStream.range(0, 10).forEach(i -> offer(renewal("k" + i)));

        inbox.startSlowly();

        assertThat(inbox.next(1_000)).hasSize(4 + 10);
        assertThat(inbox.next(1_000)).hasSize(5);
    }

    private LockCommand renewal(String id) {
        return new LockCommand.Renew(
                next(), LockTestCluster.key(id), Optional.empty(), OptionalLong.empty(), Principal.ANYBODY);
    }
}
