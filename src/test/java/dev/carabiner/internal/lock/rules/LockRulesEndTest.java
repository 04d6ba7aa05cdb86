package dev.carabiner.internal.lock.rules;

import static dev.carabiner.internal.lock.rules.Commands.breaking;
import static dev.carabiner.internal.lock.rules.Commands.cancel;
import static dev.carabiner.internal.lock.rules.Commands.close;
import static dev.carabiner.internal.lock.rules.Commands.confirm;
import static dev.carabiner.internal.lock.rules.Commands.exclusive;
import static dev.carabiner.internal.lock.rules.Commands.release;
import static dev.carabiner.internal.lock.rules.Commands.renew;
import static dev.carabiner.internal.lock.rules.Commands.renewGrant;
import static dev.carabiner.internal.lock.rules.Commands.shared;
import static dev.carabiner.internal.lock.rules.Commands.tryFor;
import static dev.carabiner.internal.lock.rules.Commands.waitFor;
import static dev.carabiner.internal.lock.rules.ShardBench.message;
import static dev.carabiner.internal.lock.rules.ShardBench.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LockName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests how leases end, and what their tombstones remember. */
final class LockRulesEndTest {
    private static final Duration NANO = Duration.ofNanos(1);

    private final ShardBench bench = ShardBench.open();

    @Test
    void release_repeatedWithinAMinute_isAnsweredTheSame() {
        bench.say(tryFor(exclusive("a")));
        assertThat(bench.say(release("a"))).isEqualTo(bench.released(1));
        bench.after(Duration.ofSeconds(60).minus(NANO));
        assertThat(bench.say(release("a"))).isEqualTo(bench.released(1));
        bench.after(NANO);
        assertThat(refusal(bench.say(release("a")))).isEqualTo(Refusal.LOST);
    }

    @Test
    void release_unknown_isLost() {
        assertThat(refusal(bench.say(release("a")))).isEqualTo(Refusal.LOST);
    }

    @Test
    void release_byAStaleHolder_leavesTheSuccessorsLease() {
        bench.say(tryFor(exclusive("a")));
        bench.run(Duration.ofSeconds(10));
        bench.say(tryFor(exclusive("b")));
        assertThat(refusal(bench.say(release("a")))).isEqualTo(Refusal.LOST);
        assertThat(bench.holders()).containsExactly("b");
    }

    @Test
    void release_repeatedAfterTheSuccessorWasGranted_leavesTheSuccessorsLease() {
        bench.say(tryFor(exclusive("a")));
        bench.say(waitFor(exclusive("b")));
        bench.step(release("a"), release("a"));
        bench.say(release("a"));
        assertThat(bench.holders()).containsExactly("b");
    }

    @Test
    void release_ofAWait_isLostAndTheWaitStays() {
        bench.say(tryFor(exclusive("a")));
        bench.say(waitFor(exclusive("b")));
        assertThat(refusal(bench.say(release("b")))).isEqualTo(Refusal.LOST);
        assertThat(bench.waiters()).containsExactly("b");
    }

    @Test
    void expiry_atTheExactDeadline_andNotANanosecondBefore() {
        bench.say(tryFor(exclusive("a")));
        bench.after(Duration.ofSeconds(10).minus(NANO)).step();
        assertThat(bench.state().leases()).hasSize(1);
        LockStep step = bench.after(NANO).step();
        assertThat(bench.state().leases()).isEmpty();
        assertThat(step.pushes())
                .containsExactly(new Push.LeaseLost(
                        Commands.COORDINATOR, Commands.key("a"), bench.token(1), Push.Loss.EXPIRED, ""));
    }

    @Test
    void expiry_timeStartsAtTheConfirmationNotAtTheStep() {
        LockStep granted = bench.stepUnconfirmed(tryFor(exclusive("a")));
        bench.after(Duration.ofSeconds(7)).confirm(granted);
        bench.after(Duration.ofSeconds(10).minus(NANO)).step();
        assertThat(bench.state().leases()).hasSize(1);
        bench.after(NANO).step();
        assertThat(bench.state().leases()).isEmpty();
    }

    @Test
    void expiry_renewalCountsFromItsConfirmation() {
        bench.say(tryFor(exclusive("a")));
        LockStep renewed = bench.after(Duration.ofSeconds(9)).stepUnconfirmed(renew("a"));
        // The register takes longer than the remaining time of the lease. Nothing else happens
        // meanwhile, so the lease has not expired.
        bench.after(Duration.ofSeconds(5)).confirm(renewed);
        bench.after(Duration.ofSeconds(10).minus(NANO)).step();
        assertThat(bench.state().leases()).hasSize(1);
    }

    @Test
    void expiry_beforeARenewalInTheSameStep_isNotUndone() {
        bench.say(tryFor(exclusive("a")));
        bench.say(waitFor(exclusive("b")));
        bench.after(Duration.ofSeconds(10));
        // The wait has not been reclaimed for ten seconds; this test is only about the lease and
        // its end.
        assertThat(refusal(bench.say(renew("a")))).isEqualTo(Refusal.LOST);
    }

    @Test
    void nextDue_isTheEarliestDeadline() {
        bench.say(tryFor(exclusive(new LockName("x"), "a", 5_000)));
        bench.say(tryFor(exclusive(new LockName("y"), "a", 3_000)));
        assertThat(bench.soft().nextDueNanos().orElseThrow() - bench.now().nanos())
                .isEqualTo(3_000_000_000L);
        bench.run(Duration.ofSeconds(5));
        assertThat(bench.soft().nextDueNanos().orElseThrow() - bench.now().nanos())
                .as("an idle shard wakes to drop its tombstones")
                .isEqualTo(63_000_000_000L);
        bench.run(Duration.ofSeconds(63));
        assertThat(bench.soft().tombstones.isEmpty()).isTrue();
        assertThat(bench.soft().nextDueNanos()).isEmpty();
    }

    @Test
    void ended_expired_isRefusedForAMinuteAndForgottenAfter() {
        bench.say(tryFor(exclusive("a")));
        bench.run(Duration.ofSeconds(10));
        bench.after(Duration.ofSeconds(60).minus(NANO));
        LockReply late = bench.say(tryFor(exclusive("a")));
        assertThat(refusal(late)).isEqualTo(Refusal.LOST);
        assertThat(message(late)).contains("expired");
        assertThat(refusal(bench.say(renew("a")))).isEqualTo(Refusal.LOST);
        bench.after(NANO);
        assertThat(bench.say(tryFor(exclusive("a")))).isEqualTo(bench.granted(2));
    }

    @Test
    void cancel_waiting_endsItAndLetsTheNextOneIn() {
        bench.say(tryFor(shared("a")));
        bench.say(waitFor(exclusive("w")));
        bench.say(waitFor(shared("b")));
        assertThat(bench.say(cancel("w"))).isEqualTo(Commands.cancelled(true, false));
        assertThat(bench.holders()).containsExactly("a", "b");
    }

    @Test
    void cancel_beforeTheGrant_holdsNothing() {
        bench.say(tryFor(exclusive("a")));
        bench.say(waitFor(exclusive("b")));
        bench.step(cancel("b"), release("a"));
        assertThat(bench.holders()).isEmpty();
    }

    @Test
    void cancel_afterTheGrant_holdsNothingAndLetsTheNextOneIn() {
        bench.say(tryFor(exclusive("a")));
        bench.say(waitFor(exclusive("b")));
        bench.say(waitFor(exclusive("c")));
        bench.step(release("a"), confirm("b", 2), cancel("b"));
        assertThat(bench.holders()).containsExactly("c");
    }

    @Test
    void cancel_unknown_refusesTheAcquireThatComesLate() {
        assertThat(bench.say(cancel("a"))).isEqualTo(Commands.cancelled(false, false));
        LockReply late = bench.say(tryFor(exclusive("a")));
        assertThat(refusal(late)).isEqualTo(Refusal.LOST);
        assertThat(message(late)).contains("cancelled");
        assertThat(refusal(bench.say(waitFor(exclusive("a"), "other coordinator", 9))))
                .isEqualTo(Refusal.LOST);
    }

    @Test
    void cancel_ofAReleasedLease_leavesItReleased() {
        bench.say(tryFor(exclusive("a")));
        bench.say(release("a"));
        assertThat(bench.say(cancel("a"))).isEqualTo(Commands.cancelled(false, false));
        assertThat(bench.say(release("a"))).isEqualTo(bench.released(1));
    }

    @Test
    void cancel_ofAnIdThatEndedLongAgo_isRememberedForAMinuteFromNow() {
        bench.say(cancel("a"));
        bench.after(Duration.ofSeconds(59)).say(cancel("a"));
        assertThat(refusal(bench.after(Duration.ofSeconds(59)).say(tryFor(exclusive("a")))))
                .isEqualTo(Refusal.LOST);
    }

    @Test
    void breakLeases_repeated_isAnsweredTheSameAndSparesTheSuccessor() {
        bench.say(tryFor(exclusive("a")));
        bench.say(waitFor(exclusive("b")));
        assertThat(bench.say(breaking(1))).isEqualTo(bench.broken(1));
        assertThat(bench.say(breaking(1))).isEqualTo(bench.broken(1));
        assertThat(bench.holders()).containsExactly("b");
    }

    @Test
    void release_ofAnEarlierGrant_leavesTheNewerOneOfItsId() {
        bench.say(tryFor(exclusive("a")));
        bench.run(Duration.ofSeconds(71));
        bench.say(tryFor(exclusive("a")));
        assertThat(refusal(bench.say(release("a", 1)))).isEqualTo(Refusal.LOST);
        assertThat(bench.holders()).containsExactly("a");
        assertThat(bench.say(release("a", 2))).isEqualTo(bench.released(2));
        assertThat(bench.say(release("a", 2))).isEqualTo(bench.released(2));
        assertThat(refusal(bench.say(release("a", 1)))).isEqualTo(Refusal.LOST);
    }

    @Test
    void leaseGrantedAgainAfterTheLossOfTheRegister_isLostToItsFirstToken() {
        bench.say(tryFor(exclusive("a")));
        ShardBench next = bench.loseRegisterAt(ShardBench.WALL + 5_000);
        FencingToken second = ((LockReply.Granted) next.say(tryFor(exclusive("a")))).token();

        assertThat(refusal(next.say(renewGrant("a", 1)))).isEqualTo(Refusal.LOST);
        assertThat(refusal(next.say(release("a", 1)))).isEqualTo(Refusal.LOST);
        assertThat(next.say(renew("a"))).isEqualTo(new LockReply.Renewed(second, Commands.TTL));
    }

    @Test
    void release_throughAnotherCoordinator_tellsTheOneThatSpokeLast() {
        bench.say(tryFor(exclusive("a"), "socket", 1));
        assertThat(bench.step(release("a")).pushes())
                .containsExactly(
                        new Push.LeaseLost("socket", Commands.key("a"), bench.token(1), Push.Loss.RELEASED, ""));
        bench.say(tryFor(exclusive("b"), "socket", 2));
        bench.say(renew("b"));
        assertThat(bench.step(release("b")).pushes()).isEmpty();
    }

    @Test
    void close_whileAClientMayCountOnTheLeaseElsewhere_isRefused() {
        bench.say(tryFor(exclusive("a"), "one", 1));
        bench.say(renew("a", "two"));
        assertThat(refusal(bench.say(close("a", "one", 1)))).isEqualTo(Refusal.LOST);
        bench.after(Duration.ofSeconds(5));
        bench.say(renew("a", "two"));
        bench.after(Duration.ofMillis(4_999));
        assertThat(refusal(bench.say(close("a", "two", 1)))).isEqualTo(Refusal.LOST);
        bench.after(Duration.ofMillis(1));
        assertThat(bench.say(close("a", "two", 1))).isEqualTo(bench.released(1));
        assertThat(bench.holders()).isEmpty();
    }

    /**
     * Seed 17046834: the client works on over its other socket for as long as the closed one
     * has allowed.
     */
    @Test
    void close_afterARenewalForLonger_waitsForTheOtherSocketAsLong() {
        bench.say(tryFor(exclusive("a"), "two", 1));
        bench.say(new LockCommand.Renew(
                new AttemptId("one", 1),
                Commands.key("a"),
                Optional.empty(),
                OptionalLong.of(60_000),
                Principal.ANYBODY));
        bench.after(Duration.ofMillis(59_999));
        assertThat(refusal(bench.say(close("a", "one", 1)))).isEqualTo(Refusal.LOST);
        assertThat(bench.holders()).containsExactly("a");
    }

    /** The client acquired through "one", moved on, and closed the connection that it had left. */
    @Test
    void close_afterALateAcquireThroughTheCoordinatorThatTheClientLeft_isRefused() {
        bench.say(tryFor(exclusive("a"), "two", 1));
        bench.say(tryFor(exclusive("a"), "one", 1));
        assertThat(refusal(bench.say(close("a", "one", 1)))).isEqualTo(Refusal.LOST);
        assertThat(bench.holders()).containsExactly("a");
    }

    /** Seed 11001191: the renewal of the old socket arrived behind that of the new one. */
    @Test
    void close_afterAnOvertakenRenewal_leavesTheLeaseToTheLaterSocketOfItsCoordinator() {
        bench.say(tryFor(exclusive("a"), "one", 1));
        bench.say(renewal("a", new AttemptId("one", 5)));
        bench.say(renewal("a", new AttemptId("one", 4)));
        LockCommand close = new LockCommand.Close(new AttemptId("one", 6), Commands.key("a"), bench.token(1), 4);
        assertThat(refusal(bench.say(close))).isEqualTo(Refusal.LOST);
        assertThat(bench.holders()).containsExactly("a");
    }

    private static LockCommand renewal(String id, AttemptId origin) {
        return new LockCommand.Renew(
                origin, Commands.key(id), Optional.empty(), OptionalLong.empty(), Principal.ANYBODY);
    }

    @Test
    void close_afterALateCopyOfARenewal_leavesTheLeaseToTheOtherCoordinator() {
        bench.say(tryFor(exclusive("a"), "one", 1));
        bench.say(renew("a", "two"));
        bench.say(renew("a", "one")); // Sent before the client moved on, and delayed on the way.
        assertThat(refusal(bench.say(close("a", "one", 1)))).isEqualTo(Refusal.LOST);
        assertThat(bench.holders()).containsExactly("a");
    }

    @Test
    void close_thatComesAgainBehindTheNextSocketOfItsCoordinator_isRefused() {
        bench.say(tryFor(exclusive("a"), "one", 1));
        bench.say(renewal("a", new AttemptId("one", 5)));
        LockCommand late = new LockCommand.Close(new AttemptId("one", 9), Commands.key("a"), bench.token(1), 4);
        assertThat(refusal(bench.say(late))).isEqualTo(Refusal.LOST);
        assertThat(bench.holders()).containsExactly("a");
    }

    @Test
    void close_afterAClaim_endsOnlyWhatWasNeverRenewed() {
        bench.say(tryFor(exclusive("a"), "one", 1));
        assertThat(bench.crashTo("m2").say(close("a", "one", 1))).isEqualTo(bench.released(1));
        bench.say(renew("a", "one"));
        ShardBench successor = bench.crashTo("m2");
        successor.say(renew("a", "one"));
        assertThat(refusal(successor.say(close("a", "one", 1)))).isEqualTo(Refusal.LOST);
        successor.after(Duration.ofMillis(9_999)).say(renew("a", "one"));
        assertThat(successor.after(Duration.ofMillis(1)).say(close("a", "one", 1)))
                .isEqualTo(successor.released(1));
    }

    @Test
    void close_afterAClaim_knowsWhichCoordinatorTheLeaseWasGrantedThrough() {
        bench.say(tryFor(exclusive("a"), "one", 1));
        ShardBench successor = bench.crashTo("m2");
        successor.say(renew("a", "two"));
        assertThat(refusal(successor.say(close("a", "two", 1)))).isEqualTo(Refusal.LOST);
    }

    @Test
    void renew_changesTheRegisterOnceAndNoMore() {
        bench.say(tryFor(exclusive("a")));
        assertThat(bench.step(renew("a")).changed()).isTrue();
        for (String coordinator : List.of(Commands.COORDINATOR, "other", "third", Commands.COORDINATOR)) {
            assertThat(bench.step(renew("a", coordinator)).changed()).isFalse();
        }
    }

    @Test
    void breakLeases_all_tellsEachHolderAndLetsTheNextOneIn() {
        bench.say(tryFor(shared("a")));
        bench.say(tryFor(shared("b"), "other", 1));
        bench.say(waitFor(exclusive("w")));
        LockStep step = bench.step(breaking(1, 2));
        assertThat(step.replies().get(0).reply()).isEqualTo(bench.broken(1, 2));
        assertThat(step.pushes())
                .contains(
                        new Push.LeaseLost(
                                Commands.COORDINATOR, Commands.key("a"), bench.token(1), Push.Loss.BROKEN, "operator"),
                        new Push.LeaseLost("other", Commands.key("b"), bench.token(2), Push.Loss.BROKEN, "operator"));
        assertThat(bench.holders()).containsExactly("w");
        assertThat(message(bench.say(renew("a")))).contains("broken");
    }

    @Test
    void breakLeases_one_leavesTheOthers() {
        bench.say(tryFor(shared("a")));
        bench.say(tryFor(shared("b")));
        assertThat(bench.say(breaking(1))).isEqualTo(bench.broken(1));
        assertThat(bench.say(breaking(7))).isEqualTo(bench.broken());
        assertThat(bench.holders()).containsExactly("b");
    }

    @Test
    void expiry_manyAtOnce_movesEveryQueueInPieces() {
        ShardBench many = ShardBench.open();
        for (int i = 0; i < 1_000; i++) {
            LockName lock = new LockName("lock-" + i);
            many.step(tryFor(exclusive(lock, "a", 5_000)), waitFor(exclusive(lock, "b", 5_000)));
        }
        LockStep step = many.after(Duration.ofSeconds(5)).step();
        assertThat(step.pushes()).hasSize(2 * LockLimits.DEFAULT.chunkSize());
        many.run(Duration.ZERO);
        assertThat(many.soft().waiting()).isZero();
        assertThat(many.state().leases()).hasSize(1_000);
    }
}
