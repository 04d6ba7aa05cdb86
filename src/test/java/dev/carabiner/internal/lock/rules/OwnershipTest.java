package dev.carabiner.internal.lock.rules;

import static dev.carabiner.internal.lock.rules.Commands.cancel;
import static dev.carabiner.internal.lock.rules.Commands.confirm;
import static dev.carabiner.internal.lock.rules.Commands.exclusive;
import static dev.carabiner.internal.lock.rules.Commands.reclaim;
import static dev.carabiner.internal.lock.rules.Commands.release;
import static dev.carabiner.internal.lock.rules.Commands.renew;
import static dev.carabiner.internal.lock.rules.Commands.tryFor;
import static dev.carabiner.internal.lock.rules.Commands.waitFor;
import static dev.carabiner.internal.lock.rules.Commands.waiting;
import static dev.carabiner.internal.lock.rules.Commands.withdraw;
import static dev.carabiner.internal.lock.rules.ShardBench.EPOCH;
import static dev.carabiner.internal.lock.rules.ShardBench.refusal;
import static dev.carabiner.internal.lock.rules.ShardBench.ticket;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests how a shard passes from one owner to the next: times, tokens, waits, and the reclaim period
 * in between.
 */
final class OwnershipTest {
    private static final Duration NANO = Duration.ofNanos(1);
    private static final Duration RECLAIM_PERIOD = Duration.ofMillis(300);

    private final ShardBench bench = ShardBench.open();

    @Test
    void claim_afterACrash_startsEveryTtlAnew() {
        bench.say(tryFor(exclusive("a")));
        bench.after(Duration.ofSeconds(9));
        ShardBench next = bench.crashTo("m2");
        next.run(Duration.ofSeconds(10).minus(NANO));
        assertThat(next.holders()).containsExactly("a");
        next.run(NANO);
        assertThat(next.holders()).isEmpty();
    }

    @Test
    void claim_afterAHandover_usesWhatWasLeftAndNeverLess() {
        bench.say(tryFor(exclusive("a")));
        bench.after(Duration.ofNanos(7_000_000_001L));
        ShardBench next = bench.handOverTo("m2");
        next.run(Duration.ofNanos(2_999_999_999L).minus(NANO));
        assertThat(next.holders()).containsExactly("a");
        next.run(Duration.ofMillis(2));
        assertThat(next.holders()).isEmpty();
    }

    @Test
    void handOver_ofAGrantThatNoCoordinatorHasConfirmed_letsItsWaitGoOn() {
        bench.say(tryFor(exclusive("a")));
        Ticket place = ticket(bench.say(waitFor(exclusive("b"))));
        bench.step(release("a"));
        bench.after(Duration.ofSeconds(2));
        ShardBench next = bench.handOverTo("m2");
        next.run(Duration.ofSeconds(2));
        assertThat(next.holders()).isEmpty();
        next.step(reclaim(Commands.COORDINATOR, waiting(exclusive("b"), 1, place)));
        assertThat(next.holders()).containsExactly("b");
    }

    @Test
    void handOver_ofAGrantThatNoCoordinatorHasConfirmed_leavesItToTheNextInvocation() {
        bench.say(tryFor(exclusive("a")));
        bench.say(waitFor(exclusive("b")));
        bench.step(release("a"));
        ShardBench next = bench.handOverTo("m2");
        next.say(waitFor(exclusive("b"), "y", 1));
        next.say(withdraw("b", "y", 1));
        assertThat(next.holders()).isEmpty();
    }

    @Test
    void claim_secondOneAfterAHandover_doesNotUseTheRemainingTimesAgain() {
        bench.say(tryFor(exclusive("a")));
        bench.after(Duration.ofSeconds(9));
        ShardBench next = bench.handOverTo("m2");
        next.say(renew("a"));
        next.after(Duration.ofSeconds(5));
        ShardBench third = next.crashTo("m3");
        assertThat(third.state().remainingMillis()).isEmpty();
        third.run(Duration.ofSeconds(10).minus(NANO));
        assertThat(third.holders()).containsExactly("a");
    }

    @Test
    void claim_renewedAfterAHandover_livesForItsTtl() {
        bench.say(tryFor(exclusive("a")));
        bench.after(Duration.ofSeconds(9));
        ShardBench next = bench.handOverTo("m2");
        next.say(renew("a"));
        next.run(Duration.ofSeconds(10).minus(NANO));
        assertThat(next.holders()).containsExactly("a");
    }

    @Test
    void handOver_withoutItsMessage_stillCarriesTheRemainingTimesAndStartsAReclaimPeriod() {
        bench.say(tryFor(exclusive("a")));
        bench.after(Duration.ofSeconds(8));
        ShardBench next = bench.handOverWithoutMessageTo("m2", "d");
        assertThat(next.soft().awaitsReclaims()).isTrue();
        assertThat(placeAt(next)).isEqualTo(new Ticket(EPOCH + 1, 1));
        next.step(withdraw("b", Commands.COORDINATOR, 1));
        next.run(Duration.ofMillis(2_002));
        assertThat(next.holders()).isEmpty();
    }

    @Test
    void handOver_orderly_carriesWaitsInOrderAndTombstones() {
        bench.say(tryFor(exclusive("gone")));
        bench.say(release("gone"));
        bench.say(tryFor(exclusive("a")));
        Ticket first = ticket(bench.say(waitFor(exclusive("b"))));
        bench.say(waitFor(exclusive("c"), "d", 3));
        bench.say(withdraw("w", "d", 2));
        bench.after(Duration.ofSeconds(1));
        ShardBench next = bench.handOverTo("m2");
        assertThat(next.waiters()).containsExactly("b", "c");
        assertThat(next.view().waiters().get(0).waitedMillis()).isEqualTo(1_000);
        assertThat(ticket(next.say(waitFor(exclusive("b"))))).isEqualTo(first);
        assertThat(next.say(release("gone"))).isEqualTo(bench.released(1));
        assertThat(refusal(next.say(tryFor(exclusive("gone"))))).isEqualTo(Refusal.LOST);
        assertThat(refusal(next.say(waitFor(exclusive("w"), "d", 2)))).isEqualTo(Refusal.LOST);
        assertThat(next.say(withdraw("c", "d", 3))).isEqualTo(Commands.cancelled(true, false));
        next.after(Duration.ofSeconds(59).minus(NANO));
        assertThat(refusal(next.say(tryFor(exclusive("gone"))))).isEqualTo(Refusal.LOST);
        next.after(Duration.ofMillis(1));
        next.say(release("a"));
        assertThat(refusal(next.say(release("gone")))).isEqualTo(Refusal.LOST);
    }

    @Test
    void handOver_orderly_startsNoReclaimPeriod() {
        ShardBench next = bench.handOverTo("m2", "d", "e");
        assertThat(next.say(tryFor(exclusive("a")))).isEqualTo(next.granted(1));
    }

    @Test
    void handOver_whileReclaiming_grantsToTheWaitsThatCameAlong() {
        ShardBench reclaiming = bench.crashTo("m2", "d", "silent");
        reclaiming.step(waitFor(exclusive("b"), "d", 1));
        ShardBench next = reclaiming.handOverTo("m3", "d", "silent");
        // No request comes any more, so the owner itself must notice that the lock is free.
        next.run(RECLAIM_PERIOD);
        assertThat(next.holders()).containsExactly("b");
    }

    @Test
    void handOver_ofADeferredWait_isGrantedAtTheNewOwner() {
        ShardBench small = ShardBench.open(new LockLimits(9, 9, 2, 9, 9));
        LockName x = new LockName("x");
        small.say(tryFor(Commands.permits("a", 2, 3)));
        small.say(waitFor(Commands.permits("b", 2, 3)));
        small.say(waitFor(Commands.permits("c", 1, 3)));
        small.say(tryFor(exclusive(x, "d", 30_000)));
        small.say(release("a"));
        small.say(confirm("b", 2));
        ShardBench next = small.handOverTo("m2");
        next.say(Commands.release(new LeaseKey(x, new LeaseId("d"))));
        next.run(Duration.ofMillis(1));
        assertThat(next.holders()).containsExactly("b", "c");
    }

    @Test
    void reclaimPeriod_queuesNewcomersAndGrantsInTheOrderOfTickets() {
        bench.say(tryFor(exclusive("a")));
        Ticket old = ticket(bench.say(waitFor(exclusive("b"), "d", 1)));
        bench.say(release("a"));
        // m1 died before any coordinator confirmed its grant to b. Another lock shows the effect
        // without that lease.
        LockName other = new LockName("other");
        ShardBench next = bench.crashTo("m2", "d", "e");
        next.step(waitFor(exclusive(other, "new", 5_000), "e", 1));
        next.step(reclaim("e"));
        next.step(reclaim("d", waiting(exclusive(other, "old", 5_000), 2, old)));
        LockView view = ((LockReply.Document) next.say(new LockCommand.Get(Commands.from("x"), other))).view();
        assertThat(view.holders().get(0).lease().key().leaseId()).isEqualTo(new LeaseId("old"));
        assertThat(view.waiters().get(0).request().key().leaseId()).isEqualTo(new LeaseId("new"));
    }

    @Test
    void reclaimPeriod_anOlderWaitOfAnotherMode_endsTheNewcomers() {
        ShardBench next = bench.crashTo("m2", "d", "silent");
        next.step(waitFor(Commands.permits("new", 1, 3), "e", 1));
        next.step(waitFor(Commands.permits("newer", 1, 3), "e", 2));
        LockStep step = next.step(reclaim("d", waiting(exclusive("old"), 1, new Ticket(EPOCH, 1))));
        assertThat(step.pushes())
                .extracting(push -> ((Push.WaitEnded) push).key())
                .containsExactly(Commands.key("new"), Commands.key("newer"));
        next.run(RECLAIM_PERIOD);
        assertThat(next.holders()).containsExactly("old");
    }

    @Test
    void reclaimPeriod_anOlderAcquireOfAnotherMode_endsTheNewcomers() {
        ShardBench next = bench.crashTo("m2", "silent");
        next.step(waitFor(Commands.permits("new", 1, 3), "e", 1));
        next.step(Commands.waitAgain(exclusive("old"), new Ticket(EPOCH, 1)));
        next.run(RECLAIM_PERIOD);
        assertThat(next.holders()).containsExactly("old");
    }

    @Test
    void reclaimPeriod_aYoungerWaitOfAnotherMode_isRefused() {
        ShardBench next = bench.crashTo("m2", "d", "e");
        next.step(reclaim("d", waiting(exclusive("old"), 1, new Ticket(EPOCH, 1))));
        LockStep step = next.step(reclaim("e", waiting(Commands.permits("young", 1, 3), 1, new Ticket(EPOCH, 2))));
        assertThat(step.pushes())
                .filteredOn(push -> push instanceof Push.WaitEnded)
                .extracting(push -> ((Push.WaitEnded) push).key())
                .containsExactly(Commands.key("young"));
        assertThat(next.holders()).containsExactly("old");
    }

    @Test
    void reclaimPeriod_triesWaitItOutAndAreAnsweredOnce() {
        ShardBench next = bench.crashTo("m2", "d");
        assertThat(next.step(tryFor(exclusive("a"))).replies()).isEmpty();
        assertThat(next.soft().heldBackAttempts()).containsExactly(Commands.from(Commands.COORDINATOR));
        LockStep step = next.step(reclaim("d"));
        assertThat(step.replies())
                .containsExactly(new LockStep.AddressedReply(Commands.from(Commands.COORDINATOR), next.granted(1)));
        assertThat(next.soft().heldBackAttempts()).isEmpty();
    }

    @Test
    void reclaimPeriod_aTryBehindAnOlderWait_isHeld() {
        ShardBench next = bench.crashTo("m2", "d");
        next.step(tryFor(exclusive("a")));
        LockStep step = next.step(reclaim("d", waiting(exclusive("b"), 1, new Ticket(EPOCH, 1))));
        assertThat(step.replies()).hasSize(1);
        assertThat(refusal(step.replies().get(0).reply())).isEqualTo(Refusal.HELD);
        assertThat(next.holders()).containsExactly("b");
    }

    @Test
    void reclaimPeriod_aSilentCoordinator_isWaitedForForThreeHundredMilliseconds() {
        ShardBench next = bench.crashTo("m2", "d", "silent");
        next.step(reclaim("d"), tryFor(exclusive("a")));
        assertThat(next.soft().nextDueNanos().orElseThrow() - next.now().nanos())
                .isEqualTo(RECLAIM_PERIOD.toNanos());
        assertThat(next.after(RECLAIM_PERIOD.minus(NANO)).step().replies()).isEmpty();
        assertThat(next.after(NANO).step().replies()).hasSize(1);
    }

    @Test
    void reclaimPeriod_aReclaimInParts_isWaitedForToItsLastPart() {
        ShardBench next = bench.crashTo("m2", "d");
        next.step(partOfTwo(0, waiting(exclusive("second"), 2, new Ticket(EPOCH, 2))));
        assertThat(next.holders()).isEmpty();
        next.step(partOfTwo(1, waiting(exclusive("first"), 1, new Ticket(EPOCH, 1))));
        assertThat(next.holders()).containsExactly("first");
    }

    private static LockCommand partOfTwo(int index, LockCommand.Wait wait) {
        return new LockCommand.Reclaim(Commands.from("d"), new MessagePart(index, 2), List.of(wait));
    }

    @Test
    void reclaimPeriod_aCoordinatorThatIsGone_isNotWaitedFor() {
        ShardBench next = bench.crashTo("m2", "d", "gone");
        next.step(reclaim("d"), tryFor(exclusive("a")));
        assertThat(next.step(LockCommand.Forget.coordinator("gone")).replies()).hasSize(1);
    }

    @Test
    void reclaimPeriod_renewReleaseAndCancel_areAnsweredAtOnce() {
        bench.say(tryFor(exclusive("a")));
        ShardBench next = bench.crashTo("m2", "silent");
        assertThat(next.say(renew("a"))).isEqualTo(next.renewed(1));
        assertThat(next.say(release("a"))).isEqualTo(bench.released(1));
        next.step(tryFor(exclusive("b")));
        assertThat(next.say(cancel("c"))).isEqualTo(Commands.cancelled(false, false));
    }

    @Test
    void reclaimPeriod_aTryThatIsCancelled_isAnsweredAllTheSame() {
        ShardBench next = bench.crashTo("m2", "silent");
        next.step(new LockCommand.Acquire(new AttemptId("d", 1), 1, exclusive("a"), false, Optional.empty(), 0));
        LockStep step = next.step(
                new LockCommand.Cancel(new AttemptId("e", 1), Commands.key("a"), Optional.empty(), Principal.ANYBODY));
        assertThat(step.replies()).hasSize(2);
        assertThat(step.replies())
                .filteredOn(answer -> answer.to().equals(new AttemptId("d", 1)))
                .allMatch(answer -> refusal(answer.reply()) == Refusal.LOST)
                .hasSize(1);
        next.run(RECLAIM_PERIOD);
        assertThat(next.holders()).isEmpty();
    }

    @Test
    void reclaimPeriod_aNewWait_learnsOfItsGrantOrItsPlaceAtTheEnd() {
        ShardBench next = bench.crashTo("m2", "silent");
        assertThat(next.step(waitFor(exclusive("a")), waitFor(exclusive("b"), "e", 1))
                        .replies())
                .isEmpty();
        LockStep end = next.after(RECLAIM_PERIOD).step();
        assertThat(end.pushes()).containsExactly(ShardBench.grantedFromQueue("a", 1, new Ticket(EPOCH + 1, 1)));
        assertThat(end.replies())
                .extracting(LockStep.AddressedReply::reply)
                .containsExactly(new LockReply.Queued(new Ticket(EPOCH + 1, 2)));
    }

    @Test
    void reclaimPeriod_aWaitWithTheTicketOfALapsedGrant_isNotToldThatTheLockIsHeld() {
        ShardBench next = bench.crashTo("m2", "silent");
        Ticket lapsed = new Ticket(EPOCH, 1);

        assertThat(next.step(Commands.waitAgain(exclusive("a"), lapsed)).replies())
                .isEmpty();
        assertThat(next.after(RECLAIM_PERIOD).step().pushes())
                .containsExactly(ShardBench.grantedFromQueue("a", 1, lapsed));
    }

    @Test
    void grace_thatOutlastsTheCallOfALeavingMember_holdsBackNoReplyToAWaitWithATicket() {
        ShardBench young = ShardBench.cold(LockLimits.DEFAULT, Duration.ofSeconds(2), Set.of());

        assertThat(young.say(Commands.waitAgain(exclusive("a"), new Ticket(1, 1))))
                .isInstanceOf(LockReply.Queued.class);
    }

    @Test
    void reclaimPeriod_aNewWaitWhoseCoordinatorDies_blocksTheLockOnlyUntilItsGrantLapses() {
        ShardBench next = bench.crashTo("m2", "silent");
        next.step(waitFor(exclusive("a"), "dead", 1));
        assertThat(next.run(RECLAIM_PERIOD).holders()).containsExactly("a");
        assertThat(next.run(LockLimits.CONFIRMATION_TIMEOUT).holders()).isEmpty();
    }

    @Test
    void reclaimPeriod_aTryUnderTheIdOfAWait_isAnsweredWhenTheLockIsTaken() {
        ShardBench next = bench.crashTo("m2", "silent");
        next.step(waitFor(exclusive("a"), "d", 1));
        assertThat(next.step(tryFor(exclusive("a"), "e", 1)).replies()).isEmpty();
        assertThat(next.after(RECLAIM_PERIOD).step().replies())
                .extracting(LockStep.AddressedReply::reply)
                .containsExactly(next.granted(1));
    }

    @Test
    void reclaimPeriod_aTryOfAnotherCoordinator_outlivesTheWaitOfItsIdThatIsWithdrawn() {
        ShardBench next = bench.crashTo("m2", "silent");
        next.step(tryFor(exclusive("a"), "d", 1));
        next.say(waitFor(exclusive("a"), "e", 1));
        assertThat(next.say(withdraw("a", "e", 1))).isEqualTo(Commands.cancelled(true, true));
        assertThat(next.after(RECLAIM_PERIOD).step().replies())
                .extracting(LockStep.AddressedReply::reply)
                .containsExactly(next.granted(1));
    }

    @Test
    void reclaimPeriod_aTryOfAnotherCoordinator_isNotWithdrawn() {
        ShardBench next = bench.crashTo("m2", "silent");
        next.step(tryFor(exclusive("a"), "d", 1));
        assertThat(next.say(withdraw("a", "e", 1))).isEqualTo(Commands.cancelled(false, true));
        assertThat(next.after(RECLAIM_PERIOD).step().replies()).hasSize(1);
        assertThat(next.holders()).containsExactly("a");
    }

    @Test
    void coldStart_grantsNothingDuringTheGraceThoughAllCoordinatorsHaveReclaimed() {
        ShardBench cold = ShardBench.cold(LockLimits.DEFAULT, Duration.ofSeconds(2), Set.of("d"));
        cold.step(reclaim("d"), waitFor(exclusive("a"), "d", 1));
        cold.after(Duration.ofSeconds(2).minus(NANO)).step();
        assertThat(cold.holders()).isEmpty();
        assertThat(cold.soft().nextDueNanos().orElseThrow() - cold.now().nanos())
                .isEqualTo(1);
        cold.after(NANO).step();
        assertThat(cold.holders()).containsExactly("a");
    }

    @Test
    void coldStart_ownerDiesAfterTheGraceButBeforeAnyGrant_noFurtherGrace() {
        Duration grace = Duration.ofSeconds(2);
        ShardBench cold = ShardBench.cold(LockLimits.DEFAULT, grace, Set.of());
        LockStep over = cold.after(grace).step();
        assertThat(over.changed()).isTrue();
        ClockReading later = cold.now();
        ShardState claimed = Ownership.claim(Optional.of(over.next()), "m2", false, ShardBench.GRACE, later);
        SoftState next = Ownership.begin(
                Optional.of(over.next()),
                claimed,
                Optional.empty(),
                TestLimits.reclaimsOf(Set.of()),
                grace,
                ShardBench.memory(),
                later);
        assertThat(next.graceMillis(later.nanos())).isZero();
    }

    @Test
    void coldStart_ownerChangesDuringTheGrace_theGraceGoesOn() {
        Duration grace = Duration.ofSeconds(30);
        ClockReading start = new ClockReading(0, ShardBench.WALL);
        ShardState created =
                Ownership.claim(Optional.empty(), "m1", false, grace, start).withCommitId("m1:1");
        SoftState first = Ownership.begin(
                Optional.empty(),
                created,
                Optional.empty(),
                TestLimits.reclaimsOf(Set.of()),
                grace,
                ShardBench.memory(),
                start);
        ClockReading later = new ClockReading(5_000_000_000L, ShardBench.WALL + 5_000);
        ShardState left = Ownership.handOver(created, first, later).withCommitId("m1:2");
        ShardState claimed =
                Ownership.claim(Optional.of(left), "m2", false, grace, later).withCommitId("m2:1");
        SoftState second = Ownership.begin(
                Optional.of(left),
                claimed,
                Optional.of(Ownership.transfer(left, first, later)),
                TestLimits.reclaimsOf(Set.of()),
                grace,
                ShardBench.memory(),
                later);
        LockStep step = new LockRules(LockLimits.DEFAULT)
                .step(claimed, second, java.util.List.of(waitFor(exclusive("a"))), later);
        assertThat(step.next().leases()).isEmpty();
    }

    @Test
    void ticket_ofALostRegister_staysAheadOfLaterOnes() {
        Ticket old = placeAtTheThirdOwner();
        ShardBench anew = bench.loseRegisterAt(ShardBench.WALL + 1_000);
        anew.say(tryFor(exclusive("a")));

        assertThat(placeAt(anew)).isGreaterThan(old);
    }

    @Test
    void ticket_ofOwnersThatARestoredRegisterLacks_staysAheadOfLaterOnes() {
        Ticket old = placeAtTheThirdOwner();

        assertThat(placeAt(bench.beginAnew(Duration.ofSeconds(1)))).isGreaterThan(old);
    }

    @Test
    void ticket_ofALostRegister_withTheClockSetBack_staysAheadOnceItIsReclaimed() {
        Ticket old = placeAtTheThirdOwner();
        ShardBench anew = bench.loseRegisterAt(ShardBench.WALL - 3_600_000);
        anew.say(tryFor(exclusive("a")));
        anew.step(reclaim("d", waiting(exclusive("old"), 1, old)));

        assertThat(placeAt(anew)).isGreaterThan(old);
    }

    private Ticket placeAtTheThirdOwner() {
        bench.say(tryFor(exclusive("a")));
        return placeAt(bench.crashTo("m2").crashTo("m3"));
    }

    private static Ticket placeAt(ShardBench owner) {
        owner.step(waitFor(exclusive("b")));
        return owner.soft().waits.find(Commands.key("b")).orElseThrow().ticket;
    }

    @Test
    void claim_newRegister_startsTokensAtTheSecondsSince1970() {
        ClockReading now = new ClockReading(0, ShardBench.WALL + 300);
        ShardState created = Ownership.claim(Optional.empty(), "m1", false, ShardBench.GRACE, now);
        assertThat(created.lastToken().value()).isEqualTo((ShardBench.WALL / 1000) << 20);
        assertThat(created.epoch()).isEqualTo(EPOCH);
    }

    @Test
    void claim_newRegisterWithoutGrace_leavesRoomForAThousandGrantsEachMillisecond() {
        FencingToken before = FencingToken.NONE;
        for (long wall = ShardBench.WALL; wall <= ShardBench.WALL + 1_000; wall++) {
            ShardState created =
                    Ownership.claim(Optional.empty(), "m1", true, Duration.ZERO, new ClockReading(0, wall));
            assertThat(created.lastToken().value()).isGreaterThan(before.value() + 1_000);
            assertThat(created.epoch()).isEqualTo(created.lastToken().value());
            before = created.lastToken();
        }
    }

    @Test
    void claim_replicatedRegister_goesOnWithItsTokensWhateverTheClockSays() {
        bench.say(tryFor(exclusive("a")));
        ClockReading past = new ClockReading(0, 0);
        ClockReading future = new ClockReading(0, ShardBench.WALL * 2);
        for (ClockReading now : java.util.List.of(past, future)) {
            ShardState claimed = Ownership.claim(Optional.of(bench.state()), "m2", false, ShardBench.GRACE, now);
            assertThat(claimed.lastToken()).isEqualTo(bench.token(1));
            assertThat(claimed.epoch()).isEqualTo(EPOCH + 1);
        }
    }

    @Test
    void claim_registerThatMayRollBack_raisesTokensToTheBase() {
        bench.say(tryFor(exclusive("a")));
        ClockReading later = new ClockReading(0, ShardBench.WALL + 10_000);
        assertThat(Ownership.claim(Optional.of(bench.state()), "m2", true, ShardBench.GRACE, later)
                        .lastToken())
                .as("but not to the base itself, which would start a grace at the next claim")
                .isEqualTo(FencingToken.baseAt(ShardBench.WALL + 10_000).next());
        ClockReading past = new ClockReading(0, 0);
        assertThat(Ownership.claim(Optional.of(bench.state()), "m2", true, ShardBench.GRACE, past)
                        .lastToken())
                .isEqualTo(bench.token(1));
    }

    @Test
    void tokens_riseAcrossReleasesOwnersAndCrashes() {
        bench.say(tryFor(exclusive("a")));
        bench.say(release("a"));
        ShardBench second = bench.crashTo("m2");
        assertThat(second.say(tryFor(exclusive("b")))).isEqualTo(bench.granted(2));
        second.say(release("b"));
        ShardBench third = second.handOverTo("m3");
        assertThat(third.say(tryFor(exclusive("c")))).isEqualTo(bench.granted(3));
    }

    @Test
    void claim_fullShardAfterACrash_takesTheWaitsBack() {
        ShardBench small = ShardBench.open(new LockLimits(9, 9, 1, 9, 9));
        Ticket ticket = new Ticket(EPOCH, 1);
        small.say(tryFor(exclusive("a")));
        ShardBench next = small.crashTo("m2", "d");
        LockStep step = next.step(reclaim("d", waiting(exclusive("b"), 1, ticket)));
        assertThat(step.pushes()).isEmpty();
        assertThat(next.waiters()).containsExactly("b");
    }
}
