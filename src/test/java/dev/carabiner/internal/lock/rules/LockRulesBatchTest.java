package dev.carabiner.internal.lock.rules;

import static dev.carabiner.internal.lock.rules.Commands.breaking;
import static dev.carabiner.internal.lock.rules.Commands.confirm;
import static dev.carabiner.internal.lock.rules.Commands.exclusive;
import static dev.carabiner.internal.lock.rules.Commands.get;
import static dev.carabiner.internal.lock.rules.Commands.permits;
import static dev.carabiner.internal.lock.rules.Commands.reclaim;
import static dev.carabiner.internal.lock.rules.Commands.release;
import static dev.carabiner.internal.lock.rules.Commands.renew;
import static dev.carabiner.internal.lock.rules.Commands.tryFor;
import static dev.carabiner.internal.lock.rules.Commands.waitFor;
import static dev.carabiner.internal.lock.rules.Commands.waiting;
import static dev.carabiner.internal.lock.rules.ShardBench.EPOCH;
import static dev.carabiner.internal.lock.rules.ShardBench.refusal;
import static dev.carabiner.internal.lock.rules.ShardBench.ticket;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the combined effect of several commands in one step. */
class LockRulesBatchTest {
    private static final LockName OTHER = new LockName("other");

    private final ShardBench bench = ShardBench.open();

    private static LockReply reply(LockStep step, int index) {
        return step.replies().get(index).reply();
    }

    @Test
    void acquire_thenReleaseInTheSameStep_isNotToldThatItHoldsTheLock() {
        LockStep step = bench.step(tryFor(exclusive("a")), release("a"), tryFor(exclusive("b")));
        assertThat(refusal(reply(step, 0))).isEqualTo(Refusal.LOST);
        assertThat(reply(step, 2)).isEqualTo(bench.granted(2));
    }

    @Test
    void acquire_afterAWithdrawalInTheSameStep_doesNotInheritItsTime() {
        bench.step(
                tryFor(exclusive("a", 3_600_000)),
                Commands.withdraw("a", Commands.COORDINATOR, 1),
                tryFor(exclusive("a", 1_000), "other", 1));
        assertThat(bench.holders()).containsExactly("a");
        bench.run(Duration.ofSeconds(1));
        assertThat(bench.holders()).isEmpty();
    }

    @Test
    void expiry_shardWasFull_feedsTheWaiterBeforeANewcomer() {
        ShardBench small = ShardBench.open(new LockLimits(10, 10, 2, 10, 9));
        small.say(tryFor(permits("a", 2, 3)));
        small.say(waitFor(permits("b", 2, 3)));
        small.say(waitFor(permits("c", 1, 3)));
        small.say(tryFor(exclusive(OTHER, "d", 1_000)));
        small.say(release("a"));
        small.say(confirm("b", 2));
        small.after(Duration.ofSeconds(1));
        LockStep step = small.step(tryFor(exclusive(new LockName("newcomer"), "e", Commands.TTL)));
        assertThat(refusal(reply(step, 0))).isEqualTo(Refusal.TOO_MANY);
        assertThat(small.holders()).containsExactly("b", "c");
    }

    @Test
    void get_betweenAcquireAndRelease_showsWhatTheRegisterWillHold() {
        LockStep step = bench.step(tryFor(exclusive("a")), get(), release("a"));
        LockView seen = ((LockReply.Document) reply(step, 2)).view();
        assertThat(seen.holders()).isEmpty();
    }

    @Test
    void check_beforeAGrantInTheSameStep_knowsTheNewestToken() {
        bench.say(tryFor(exclusive("a")));
        LockStep step = bench.step(Commands.check(bench.token(1)), release("a"), tryFor(exclusive("b")));
        assertThat(reply(step, 2)).isEqualTo(new LockReply.Checked(false, bench.token(2)));
    }

    @Test
    void breakLeases_behindAnAcquire_sparesWhatIsAboutToBeGranted() {
        bench.say(tryFor(exclusive("a")));
        LockStep step = bench.step(tryFor(exclusive("b")), breaking(1));
        assertThat(step.replies())
                .extracting(LockStep.AddressedReply::reply)
                .containsExactly(bench.broken(1), bench.granted(2));
        assertThat(bench.holders()).containsExactly("b");
    }

    @Test
    void breakLeases_asATryIsGrantedAtTheEndOfTheGrace_sparesIt() {
        ShardBench young = ShardBench.cold(LockLimits.DEFAULT, Duration.ofSeconds(2), Set.of());
        assertThat(young.step(tryFor(exclusive("a"))).replies()).isEmpty();
        young.after(Duration.ofSeconds(2));
        LockStep step = young.step(breaking(1));
        assertThat(step.replies())
                .extracting(LockStep.AddressedReply::reply)
                .containsExactlyInAnyOrder(young.broken(), young.granted(1));
        assertThat(young.holders()).containsExactly("a");
    }

    @Test
    void breakLeases_twiceInOneBatch_sparesTheSuccessor() {
        bench.say(tryFor(exclusive("a")));
        bench.say(waitFor(exclusive("b")));
        LockStep step = bench.step(breaking(1), breaking(1), breaking(2));
        assertThat(step.replies())
                .extracting(LockStep.AddressedReply::reply)
                .containsExactly(bench.broken(1), bench.broken(1), bench.broken());
        assertThat(bench.holders()).containsExactly("b");
    }

    @Test
    void renew_thenReleaseInTheSameBatch_isNotConfirmed() {
        bench.say(tryFor(exclusive("a")));
        LockStep step = bench.step(renew("a"), release("a"));
        assertThat(refusal(reply(step, 0))).isEqualTo(Refusal.LOST);
        assertThat(reply(step, 1)).isEqualTo(bench.released(1));
    }

    @Test
    void confirm_thenCancelInTheSameBatch_isNotConfirmed() {
        bench.say(tryFor(exclusive("a")));
        bench.say(waitFor(exclusive("b")));
        bench.say(release("a"));
        LockStep step = bench.step(confirm("b", 2), Commands.cancel("b"));
        assertThat(refusal(reply(step, 0))).isEqualTo(Refusal.LOST);
    }

    @Test
    void release_shardWasFull_feedsWhoHasWaitedBeforeANewcomerBehindIt() {
        ShardBench small = ShardBench.open(new LockLimits(10, 10, 2, 10, 9));
        LockName newcomer = new LockName("newcomer");
        small.say(tryFor(permits("a", 2, 3)));
        small.say(waitFor(permits("b", 2, 3)));
        small.say(waitFor(permits("c", 1, 3)));
        small.say(tryFor(exclusive(OTHER, "d", Commands.TTL)));
        small.say(release("a"));
        small.say(confirm("b", 2));
        // Now c would fit, but the shard is full. The room that d leaves belongs to c.
        LockStep step = small.step(
                Commands.release(new LeaseKey(OTHER, new LeaseId("d"))),
                tryFor(exclusive(newcomer, "e", Commands.TTL)));
        assertThat(refusal(reply(step, 1))).isEqualTo(Refusal.TOO_MANY);
        assertThat(small.holders()).containsExactly("b", "c");
    }

    @Test
    void renew_forLess_neverBringsTheEndNearer() {
        bench.say(tryFor(exclusive("a", 10_000)));
        assertThat(bench.say(renew("a", 1_000))).isEqualTo(new LockReply.Renewed(bench.token(1), 1_000));
        bench.run(Duration.ofMillis(9_999));
        assertThat(bench.holders()).containsExactly("a");
        bench.run(Duration.ofMillis(1));
        assertThat(bench.holders()).isEmpty();
    }

    @Test
    void renew_forLessBehindOneForMoreInTheSameStep_cutsNothingShort() {
        bench.say(tryFor(exclusive("a", 1_000)));
        bench.step(renew("a", 10_000), renew("a", 1_000));
        bench.run(Duration.ofMillis(9_999));
        assertThat(bench.holders()).containsExactly("a");
    }

    @Test
    void renew_forLess_theNextOwnerGrantsTheLongestAnew() {
        bench.say(tryFor(exclusive("a", 10_000)));
        bench.say(renew("a", 1_000));
        ShardBench next = bench.crashTo("m2");
        next.run(Duration.ofMillis(9_999));
        assertThat(next.holders()).containsExactly("a");
    }

    @Test
    void renew_forLess_commitsNothing() {
        bench.say(tryFor(exclusive("a", 10_000)));
        bench.say(renew("a"));
        assertThat(bench.step(renew("a", 1_000)).changed()).isFalse();
        assertThat(bench.step(renew("a", 11_000)).changed()).isTrue();
    }

    @Test
    void acquire_withAnOlderTicketThanItsWaitHasHere_movesUpToIt() {
        ShardBench owner = ShardBench.open().crashTo("m2").crashTo("m3");
        owner.say(tryFor(exclusive("a")));
        owner.say(waitFor(exclusive("b")));
        // This attempt does not know the place that a former owner had assigned; the next one does.
        owner.say(waitFor(exclusive("c")));
        Ticket older = new Ticket(EPOCH, 7);
        LockReply again = owner.say(new LockCommand.Acquire(
                Commands.from(Commands.COORDINATOR), 1, exclusive("c"), true, Optional.of(older), 0));
        assertThat(ticket(again)).isEqualTo(older);
        assertThat(owner.waiters()).containsExactly("c", "b");
    }

    @Test
    void reclaim_inTheStepThatWouldForgetTheWait_keepsIt() {
        bench.say(tryFor(exclusive("a", 60_000)));
        Ticket place = ticket(bench.say(waitFor(exclusive("b"))));
        // The owner could not commit for a while; this batch contains what was reclaimed meanwhile.
        bench.after(LockLimits.RECLAIM_TIMEOUT.plusSeconds(1));
        LockStep step = bench.step(reclaim(Commands.COORDINATOR, waiting(exclusive("b"), 1, place)));
        assertThat(step.pushes()).isEqualTo(List.of());
        assertThat(bench.waiters()).containsExactly("b");
        bench.run(Duration.ofSeconds(5));
        assertThat(bench.waiters()).containsExactly("b");
    }

    /** Seed 7229900: a handover had lacked the older wait, and its reclaim was in the batch. */
    @Test
    void expiry_inTheStepThatReclaimsAnOlderWait_grantsToThatWait() {
        LockCommand reclaim = laterWaitsBehindAHolder();
        bench.after(Duration.ofSeconds(1)).step(reclaim);
        assertThat(bench.holders()).containsExactly("older");
        assertThat(bench.waiters()).containsExactly("later");
    }

    @Test
    void release_aheadOfTheReclaimOfAnOlderWait_grantsToThatWait() {
        LockCommand reclaim = laterWaitsBehindAHolder();
        bench.step(release("a"), reclaim);
        assertThat(bench.holders()).containsExactly("older");
    }

    @Test
    void breakLeases_inTheStepThatReclaimsAnOlderWait_grantsToThatWait() {
        LockCommand reclaim = laterWaitsBehindAHolder();
        bench.step(reclaim, breaking(1));
        assertThat(bench.holders()).containsExactly("older");
    }

    @Test
    void reclaim_ofAFreeLockByTwoCoordinators_grantsByTicket() {
        bench.step(
                reclaim("one", waiting(exclusive("later"), 1, new Ticket(EPOCH, 2))),
                reclaim("two", waiting(exclusive("older"), 1, new Ticket(EPOCH, 1))));
        assertThat(bench.holders()).containsExactly("older");
    }

    /** Returns the reclaim of an older wait, which the owner does not know. */
    private LockCommand laterWaitsBehindAHolder() {
        bench.say(tryFor(exclusive("a", 1_000)));
        bench.say(Commands.waitAgain(exclusive("later"), new Ticket(EPOCH, 2)));
        return reclaim("other", waiting(exclusive("older"), 1, new Ticket(EPOCH, 1)));
    }
}
