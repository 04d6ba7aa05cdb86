package dev.carabiner.internal.lock.rules;

import static dev.carabiner.internal.lock.rules.Commands.cancel;
import static dev.carabiner.internal.lock.rules.Commands.confirm;
import static dev.carabiner.internal.lock.rules.Commands.exclusive;
import static dev.carabiner.internal.lock.rules.Commands.key;
import static dev.carabiner.internal.lock.rules.Commands.reclaim;
import static dev.carabiner.internal.lock.rules.Commands.release;
import static dev.carabiner.internal.lock.rules.Commands.renew;
import static dev.carabiner.internal.lock.rules.Commands.shared;
import static dev.carabiner.internal.lock.rules.Commands.tryFor;
import static dev.carabiner.internal.lock.rules.Commands.waitFor;
import static dev.carabiner.internal.lock.rules.Commands.waiting;
import static dev.carabiner.internal.lock.rules.Commands.withdraw;
import static dev.carabiner.internal.lock.rules.ShardBench.EPOCH;
import static dev.carabiner.internal.lock.rules.ShardBench.grantedFromQueue;
import static dev.carabiner.internal.lock.rules.ShardBench.message;
import static dev.carabiner.internal.lock.rules.ShardBench.refusal;
import static dev.carabiner.internal.lock.rules.ShardBench.ticket;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests waits between coordinator and owner: how they are reclaimed, and how grants are confirmed
 * or undone. In all tests {@code a} holds the lock first.
 */
final class LockRulesWaitTest {
    private static final Duration NANO = Duration.ofNanos(1);
    private static final Duration TWO_SECONDS = Duration.ofSeconds(2);

    private final ShardBench bench = ShardBench.open();

    @BeforeEach
    void hold() {
        bench.say(tryFor(exclusive("a")));
    }

    @Test
    void grantFromQueue_neverConfirmed_lapsesAfterThreeSecondsAndGoesToTheNext() {
        bench.say(waitFor(exclusive("b")));
        bench.say(waitFor(exclusive("c")));
        bench.step(release("a"));
        LockStep before = bench.after(Duration.ofSeconds(3).minus(NANO)).step();
        assertThat(before.changed()).isFalse();
        LockStep lapse = bench.after(NANO).step();
        // No client is told of a loss, because no client had taken up the grant.
        assertThat(lapse.pushes()).containsExactly(grantedFromQueue("c", 3, new Ticket(EPOCH, 2)));
        assertThat(bench.holders()).containsExactly("c");
        assertThat(refusal(bench.say(confirm("b", 2)))).isEqualTo(Refusal.LOST);
    }

    @Test
    void grantFromQueue_shortTtl_lapsesAtIt() {
        bench.say(waitFor(exclusive("b", 500)));
        bench.step(release("a"));
        bench.run(Duration.ofMillis(500));
        assertThat(bench.holders()).isEmpty();
    }

    @Test
    void grantFromQueue_confirmed_livesForItsTtlFromThen() {
        bench.say(waitFor(exclusive("b")));
        bench.step(release("a"));
        bench.after(Duration.ofSeconds(2));
        assertThat(bench.say(confirm("b", 2))).isEqualTo(bench.renewed(2));
        bench.after(Duration.ofSeconds(10).minus(NANO)).step();
        assertThat(bench.holders()).containsExactly("b");
        bench.after(NANO).step();
        assertThat(bench.holders()).isEmpty();
    }

    @Test
    void reclaim_afterALapse_requeuesByTicketAndIsNotRefused() {
        Ticket first = ticket(bench.say(waitFor(exclusive("b"))));
        Ticket second = ticket(bench.say(waitFor(exclusive("c"))));
        bench.say(waitFor(exclusive("d")));
        bench.step(release("a"));
        bench.run(Duration.ofSeconds(3));
        assertThat(bench.holders()).containsExactly("c");
        bench.say(confirm("c", 3));
        bench.step(reclaim(Commands.COORDINATOR, waiting(exclusive("b"), 1, first)));
        assertThat(bench.waiters()).containsExactly("b", "d");
        assertThat(first).isLessThan(second);
    }

    @Test
    void reclaim_thatASlowOwnerReadsLate_findsItsWait() {
        bench.say(waitFor(exclusive("b")));
        Ticket second = ticket(bench.say(waitFor(exclusive("c"))));

        // A repeat without its ticket keeps its place only if the owner still has the wait.
        bench.after(LockLimits.RECLAIM_TIMEOUT)
                .step(reclaim(Commands.COORDINATOR, waiting(exclusive("c"), 1, second)), waitFor(exclusive("b")));

        assertThat(bench.waiters()).containsExactly("b", "c");
    }

    @Test
    void acquire_afterALapse_isNotRefused() {
        Ticket first = ticket(bench.say(waitFor(exclusive("b"))));
        bench.step(release("a"));
        bench.run(Duration.ofSeconds(3));
        assertThat(bench.say(Commands.waitAgain(exclusive("b"), first))).isEqualTo(bench.granted(3));
    }

    @Test
    void reclaim_ofAGrantedWait_pushesAgainAndRenewsNothing() {
        Ticket ticket = ticket(bench.say(waitFor(exclusive("b"))));
        bench.step(release("a"));
        LockStep step =
                bench.after(TWO_SECONDS).step(reclaim(Commands.COORDINATOR, waiting(exclusive("b"), 1, ticket)));
        assertThat(step.pushes()).containsExactly(grantedFromQueue("b", 2, ticket));
        assertThat(step.changed()).isFalse();
        bench.after(Duration.ofSeconds(1)).step();
        assertThat(bench.holders()).isEmpty();
    }

    @Test
    void reclaim_underATombstone_endsTheWait() {
        Ticket ticket = ticket(bench.say(waitFor(exclusive("b"))));
        bench.step(release("a"), confirm("b", 2), release("b"));
        LockStep step = bench.step(reclaim(Commands.COORDINATOR, waiting(exclusive("b"), 1, ticket)));
        assertThat(step.pushes()).hasSize(1);
        Push.WaitEnded ended = (Push.WaitEnded) step.pushes().get(0);
        assertThat(ended.reason()).isEqualTo(Refusal.LOST);
        assertThat(ended.invocation()).isEqualTo(new InvocationId(Commands.COORDINATOR, 1));
        assertThat(bench.holders()).isEmpty();
    }

    @Test
    void reclaim_ofAnIdHeldWithOtherArguments_isAConflict() {
        LockStep step = bench.step(reclaim("other", waiting(exclusive("a", 1), 1, new Ticket(EPOCH, 1))));
        assertThat(step.pushes()).hasSize(1).first().isInstanceOf(Push.WaitEnded.class);
        assertThat(((Push.WaitEnded) step.pushes().get(0)).reason()).isEqualTo(Refusal.CONFLICT);
    }

    @Test
    void reclaim_ofAnIdWaitingWithOtherArguments_isAConflict() {
        Ticket ticket = ticket(bench.say(waitFor(exclusive("b"))));
        LockStep step = bench.step(reclaim("other", waiting(exclusive("b", 1), 1, ticket)));
        assertThat(step.pushes()).hasSize(1).first().isInstanceOf(Push.WaitEnded.class);
        bench.step(release("a"));
        // The wait still belongs to its first coordinator.
        assertThat(bench.say(withdraw("b", Commands.COORDINATOR, 1))).isEqualTo(Commands.cancelled(true, false));
    }

    @Test
    void reclaim_keepsAWaitAlive_andWithoutItTheWaitIsForgottenAfterSixSeconds() {
        bench.say(renew("a", 60_000));
        Ticket ticket = ticket(bench.say(waitFor(exclusive("b"))));
        bench.say(waitFor(exclusive("c")));
        bench.after(TWO_SECONDS).step(reclaim(Commands.COORDINATOR, waiting(exclusive("b"), 1, ticket)));
        bench.after(Duration.ofSeconds(4).minus(NANO)).step();
        assertThat(bench.waiters()).containsExactly("b", "c");
        bench.after(NANO).step();
        assertThat(bench.waiters()).containsExactly("b");
        bench.run(TWO_SECONDS);
        assertThat(bench.waiters()).isEmpty();
    }

    @Test
    void forgetting_theHeadThatDidNotFit_letsThoseBehindGoOn() {
        ShardBench readers = ShardBench.open();
        readers.say(tryFor(shared("r")));
        readers.say(renew("r", 60_000));
        readers.say(waitFor(exclusive("w")));
        Ticket ticket = ticket(readers.after(TWO_SECONDS).say(waitFor(shared("s"))));
        readers.step(reclaim(Commands.COORDINATOR, waiting(shared("s"), 1, ticket)));
        LockStep step = readers.after(Duration.ofSeconds(4)).step();
        assertThat(step.pushes()).containsExactly(grantedFromQueue("s", 2, ticket));
    }

    @Test
    void forget_coordinatorGone_dropsItsWaitsAndThoseBehindGoOn() {
        ShardBench readers = ShardBench.open();
        readers.say(tryFor(shared("r")));
        for (int i = 0; i < 50; i++) {
            readers.say(waitFor(exclusive("w" + i), "gone", i + 1));
            readers.say(waitFor(shared("q" + i), "gone", i + 100));
        }
        readers.say(waitFor(shared("s"), "here", 1));
        LockStep step = readers.step(LockCommand.Forget.coordinator("gone"));
        assertThat(step.replies()).isEmpty();
        // No lease is granted to a coordinator that is gone; it would delay a writer for
        // three seconds.
        assertThat(step.pushes())
                .containsExactly(new Push.GrantedFromQueue(
                        new InvocationId("here", 1), key("s"), readers.token(2), new Ticket(EPOCH, 101)));
        assertThat(readers.holders()).containsExactly("r", "s");
    }

    @Test
    void forget_coordinatorGone_leavesLeasesAndWaitsThatAnotherCoordinatorHasReclaimed() {
        Ticket ticket = ticket(bench.say(waitFor(exclusive("b"), "gone", 1)));
        bench.step(reclaim("here", waiting(exclusive("b"), 1, ticket)));
        bench.step(LockCommand.Forget.coordinator("gone"), LockCommand.Forget.coordinator(Commands.COORDINATOR));
        assertThat(bench.holders()).containsExactly("a");
        assertThat(bench.waiters()).containsExactly("b");
    }

    @Test
    void withdraw_ownWait_endsItAndItsLateCopies() {
        bench.say(waitFor(exclusive("b"), "d", 5));
        assertThat(bench.say(withdraw("b", "d", 5))).isEqualTo(Commands.cancelled(true, false));
        assertThat(refusal(bench.say(waitFor(exclusive("b"), "d", 5)))).isEqualTo(Refusal.LOST);
        assertThat(refusal(bench.say(waitFor(exclusive("b"), "d", 4)))).isEqualTo(Refusal.LOST);
        LockStep step = bench.step(reclaim("d", waiting(exclusive("b"), 5, new Ticket(EPOCH, 1))));
        assertThat(step.pushes()).hasSize(1).first().isInstanceOf(Push.WaitEnded.class);
        assertThat(bench.waiters()).isEmpty();
    }

    @Test
    void withdraw_thenALaterInvocationOrAnotherCoordinator_isWelcome() {
        bench.say(waitFor(exclusive("b"), "d", 5));
        bench.say(withdraw("b", "d", 5));
        ticket(bench.say(waitFor(exclusive("b"), "d", 6)));
        bench.say(withdraw("b", "d", 6));
        ticket(bench.say(waitFor(exclusive("b"), "e", 1)));
    }

    @Test
    void withdraw_whileAnotherCoordinatorHasTheWait_saysNothingOfAnEndToRenewals() {
        bench.say(waitFor(exclusive("b"), "d", 5));
        bench.say(waitFor(exclusive("b"), "e", 1));
        bench.say(withdraw("b", "d", 5));
        assertThat(message(bench.say(renew("b")))).contains("not held");
        assertThat(message(bench.say(release("b")))).contains("not held");
        assertThat(bench.waiters()).containsExactly("b");
    }

    @Test
    void withdraw_atTwoCoordinators_refusesLateCopiesOfBoth() {
        bench.say(waitFor(exclusive("b"), "m7", 3));
        bench.say(Commands.withdraw("b", "m7", 3));
        bench.say(waitFor(exclusive("b"), "m8", 5));
        bench.say(Commands.withdraw("b", "m8", 5));
        assertThat(refusal(bench.say(waitFor(exclusive("b"), "m7", 3)))).isEqualTo(Refusal.LOST);
        assertThat(refusal(bench.say(waitFor(exclusive("b"), "m8", 4)))).isEqualTo(Refusal.LOST);
        ticket(bench.say(waitFor(exclusive("b"), "m7", 4)));
    }

    @Test
    void withdraw_waitThatAnotherCoordinatorHasReclaimedSince_leavesIt() {
        Ticket ticket = ticket(bench.say(waitFor(exclusive("b"), "d", 1)));
        bench.step(reclaim("e", waiting(exclusive("b"), 1, ticket)));
        assertThat(bench.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(false, true));
        assertThat(bench.waiters()).containsExactly("b");
    }

    @Test
    void withdraw_ofAWaitAtTwoCoordinators_leavesItToTheOtherWhicheverReclaimedLast() {
        Ticket ticket = ticket(bench.say(waitFor(exclusive("b"), "d", 1)));
        bench.say(waitFor(exclusive("c"), "d", 2));
        bench.say(waitFor(exclusive("b"), "e", 1));
        bench.step(reclaim("d", waiting(exclusive("b"), 1, ticket))); // Its socket is dead, but d does not know.
        assertThat(bench.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(false, true));
        assertThat(bench.waiters()).containsExactly("b", "c");
        assertThat(bench.say(withdraw("b", "e", 1))).isEqualTo(Commands.cancelled(true, false));
        assertThat(bench.waiters()).containsExactly("c");
    }

    @Test
    void forget_aCoordinatorOfAWaitAtTwo_leavesTheWaitToTheOther() {
        Ticket ticket = ticket(bench.say(waitFor(exclusive("b"), "d", 1)));
        bench.say(waitFor(exclusive("b"), "e", 1));
        bench.step(reclaim("d", waiting(exclusive("b"), 1, ticket)));
        bench.step(LockCommand.Forget.coordinator("d"));
        assertThat(bench.waiters()).containsExactly("b");
        bench.step(LockCommand.Forget.coordinator("e"));
        assertThat(bench.waiters()).isEmpty();
    }

    @Test
    void withdraw_longAfterTheOtherCoordinatorReclaimed_endsTheWait() {
        Ticket ticket = ticket(bench.say(waitFor(exclusive("b"), "d", 1)));
        bench.say(renew("a", 60_000));
        for (int i = 0; i < 3; i++) {
            bench.after(TWO_SECONDS).step(reclaim("e", waiting(exclusive("b"), 1, ticket)));
        }
        assertThat(bench.say(withdraw("b", "e", 1))).isEqualTo(Commands.cancelled(true, false));
    }

    @Test
    void withdraw_olderInvocationComesLate_leavesTheLaterInvocation() {
        bench.say(waitFor(exclusive("b"), "d", 1));
        bench.say(waitFor(exclusive("b"), "d", 2));
        assertThat(bench.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(false, true));
        assertThat(bench.waiters()).containsExactly("b");
        bench.step(release("a"));
        assertThat(bench.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(false, true));
        assertThat(bench.holders()).containsExactly("b");
    }

    @Test
    void withdraw_olderInvocationComesLate_doesNotForgetThatTheLaterOneWasWithdrawn() {
        bench.say(withdraw("b", "d", 7));
        bench.say(withdraw("b", "d", 5));
        assertThat(refusal(bench.say(waitFor(exclusive("b"), "d", 7)))).isEqualTo(Refusal.LOST);
    }

    @Test
    void withdraw_lateCopyOfAnEarlierInvocation_doesNotTakeTheWaitBack() {
        bench.say(waitFor(exclusive("b"), "d", 2));
        bench.say(waitFor(exclusive("b"), "d", 1));
        assertThat(bench.say(withdraw("b", "d", 2))).isEqualTo(Commands.cancelled(true, false));
    }

    @Test
    void withdraw_unconfirmedGrant_endsIt() {
        bench.say(waitFor(exclusive("b"), "d", 1));
        bench.say(waitFor(exclusive("c"), "d", 2));
        bench.step(release("a"));
        assertThat(bench.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(true, false));
        assertThat(bench.holders()).containsExactly("c");
    }

    @Test
    void withdraw_confirmedGrantOfThisInvocation_endsIt() {
        bench.say(waitFor(exclusive("b"), "d", 1));
        bench.step(release("a"));
        bench.say(confirm("b", "d", 2));
        assertThat(bench.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(true, false));
        assertThat(bench.holders()).isEmpty();
    }

    @Test
    void withdraw_grantThatAnotherCoordinatorHasReclaimed_leavesIt() {
        Ticket ticket = ticket(bench.say(waitFor(exclusive("b"), "d", 1)));
        bench.step(release("a"));
        bench.step(reclaim("e", waiting(exclusive("b"), 1, ticket)));
        assertThat(bench.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(false, true));
        bench.say(confirm("b", "e", 2));
        assertThat(bench.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(false, true));
        assertThat(bench.holders()).containsExactly("b");
    }

    @Test
    void withdraw_grantThatAnotherCoordinatorHasConfirmed_leavesIt() {
        Ticket ticket = ticket(bench.say(waitFor(exclusive("b"), "e", 1)));
        bench.step(reclaim("d", waiting(exclusive("b"), 1, ticket)));
        bench.step(release("a"));
        // Both coordinators have the wait and were told of the grant; e reclaims, then d once more,
        // and e's confirmation comes last.
        bench.step(reclaim("e", waiting(exclusive("b"), 1, ticket)));
        bench.step(reclaim("d", waiting(exclusive("b"), 1, ticket)));
        assertThat(bench.say(confirm("b", "e", 2))).isEqualTo(bench.renewed(2));
        // e has delivered the grant. When d's caller goes away, that does not affect e's holder.
        assertThat(bench.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(false, true));
        assertThat(bench.holders()).containsExactly("b");
    }

    /** Client b gets the lease through coordinator d, and then asks for it through e as well. */
    private void grantAndTellTwoInvocations() {
        bench.say(waitFor(exclusive("b"), "d", 1));
        bench.step(release("a"));
        bench.say(confirm("b", "d", 2));
        bench.say(tryFor(exclusive("b"), "e", 1));
    }

    @Test
    void withdraw_confirmedGrantRepeatedByAnotherInvocation_leavesIt() {
        grantAndTellTwoInvocations();
        assertThat(bench.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(false, true));
        assertThat(bench.holders()).containsExactly("b");
    }

    /** Seed 19094049: a client asked through two members, and gave up before either had told it. */
    @Test
    void withdraw_ofAllInvocationsThatWereToldOfTheGrant_endsIt() {
        grantAndTellTwoInvocations();
        assertThat(bench.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(false, true));
        // A late copy of a message changes nothing.
        bench.say(confirm("b", "d", 2));
        assertThat(bench.say(withdraw("b", "e", 1))).isEqualTo(Commands.cancelled(true, false));
        assertThat(bench.holders()).isEmpty();
    }

    @Test
    void withdraw_ofSomeInvocations_leavesTheLeaseToTheHolderThatHasRenewedIt() {
        grantAndTellTwoInvocations();
        bench.say(renew("b"));
        bench.say(withdraw("b", "d", 1));
        assertThat(bench.say(withdraw("b", "e", 1))).isEqualTo(Commands.cancelled(false, true));
        assertThat(bench.holders()).containsExactly("b");
    }

    @Test
    void withdraw_renewedLease_leavesIt() {
        bench.say(waitFor(exclusive("b"), "d", 1));
        bench.step(release("a"));
        bench.say(confirm("b", "d", 2));
        bench.say(renew("b"));
        assertThat(bench.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(false, true));
        assertThat(bench.holders()).containsExactly("b");
    }

    @Test
    void withdraw_grantedAtOnceAndRepeatedByTheSameInvocation_endsIt() {
        bench.say(cancel("nobody"));
        bench.say(release("a"));
        bench.say(waitFor(exclusive("b"), "d", 1));
        bench.say(waitFor(exclusive("b"), "d", 1));
        assertThat(bench.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(true, false));
        assertThat(bench.holders()).isEmpty();
    }

    @Test
    void withdraw_unconfirmedGrantAskedForByALaterInvocationOfTheCoordinator_canStillBeUndone() {
        bench.say(waitFor(exclusive("b"), "d", 1));
        bench.step(release("a"));
        // The first invocation was given up, and a second one begun, before the push came, so the
        // grant was not delivered yet.
        bench.say(waitFor(exclusive("b"), "d", 2));
        assertThat(bench.say(withdraw("b", "d", 2))).isEqualTo(Commands.cancelled(true, false));
        assertThat(bench.holders()).isEmpty();
    }

    @Test
    void withdraw_grantWhoseOwnerDiedBeforeTheConfirmation_endsIt() {
        bench.say(waitFor(exclusive("b"), "d", 1));
        bench.say(waitFor(exclusive("c"), "e", 1));
        bench.step(release("a"));
        ShardBench next = bench.crashTo("m2");
        assertThat(next.say(withdraw("b", "e", 1))).isEqualTo(Commands.cancelled(false, true));
        assertThat(next.say(withdraw("b", "d", 2))).isEqualTo(Commands.cancelled(false, true));
        assertThat(next.holders()).containsExactly("b");
        assertThat(next.say(withdraw("b", "d", 1))).isEqualTo(Commands.cancelled(true, false));
        assertThat(next.holders()).isEmpty();
    }

    @Test
    void withdraw_afterAClaim_leavesWhatAnotherCoordinatorWasToldOf() {
        for (LockCommand word :
                List.of(renew("b", "e"), tryFor(exclusive("b"), "e", 1), confirm("b", "e", 2), renew("b", "d"))) {
            ShardBench first = ShardBench.open();
            first.say(tryFor(exclusive("a")));
            first.say(waitFor(exclusive("b"), "d", 1));
            first.step(release("a"));
            first.say(confirm("b", "d", 2));
            // The caller is told of the grant, so from now on a client may be working under it.
            first.say(word);
            ShardBench next = first.crashTo("m2");
            assertThat(next.say(withdraw("b", "d", 1))).as("%s", word).isEqualTo(Commands.cancelled(false, true));
            assertThat(next.holders()).containsExactly("b");
        }
    }

    @Test
    void confirm_ofAGrantThatHasLapsed_doesNotTakeUpTheNextOneOfItsId() {
        bench.say(waitFor(exclusive("b")));
        bench.step(release("a"));
        bench.run(Duration.ofSeconds(3));
        bench.say(waitFor(exclusive("b")));
        assertThat(refusal(bench.say(confirm("b", 2)))).isEqualTo(Refusal.LOST);
        assertThat(bench.say(confirm("b", 3))).isEqualTo(bench.renewed(3));
    }
}
