package dev.carabiner.internal.lock.rules;

import static dev.carabiner.internal.lock.rules.Commands.breaking;
import static dev.carabiner.internal.lock.rules.Commands.cancel;
import static dev.carabiner.internal.lock.rules.Commands.check;
import static dev.carabiner.internal.lock.rules.Commands.close;
import static dev.carabiner.internal.lock.rules.Commands.confirm;
import static dev.carabiner.internal.lock.rules.Commands.downgrade;
import static dev.carabiner.internal.lock.rules.Commands.exclusive;
import static dev.carabiner.internal.lock.rules.Commands.keep;
import static dev.carabiner.internal.lock.rules.Commands.ownedBy;
import static dev.carabiner.internal.lock.rules.Commands.release;
import static dev.carabiner.internal.lock.rules.Commands.renew;
import static dev.carabiner.internal.lock.rules.Commands.tryFor;
import static dev.carabiner.internal.lock.rules.Commands.waitFor;
import static dev.carabiner.internal.lock.rules.Commands.withdraw;
import static dev.carabiner.internal.lock.rules.ShardBench.refusal;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.values.LeaseKey;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the minimum hold: a released lease keeps its lock for its time, no longer and no shorter. */
final class LockRulesMinimumHoldTest {
    private final ShardBench bench = ShardBench.open();

    private void kept(long millis) {
        bench.say(tryFor(exclusive("a")));
        assertThat(bench.say(keep("a", millis))).isEqualTo(bench.released(1));
    }

    private static void assertFreedAfter(ShardBench shard, long millis) {
        assertThat(shard.view().holders().get(0).remainingMillis()).isEqualTo(millis);
        assertThat(shard.run(ofMillis(millis - 1)).holders()).containsExactly("a");
        assertThat(shard.run(ofMillis(1)).holders()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2_000, 25_000, 30_000, 30_001, 3_600_000})
    void keep_forLessOrMoreThanTheTtl_freesTheLockAtThatTime(long millis) {
        kept(millis);

        assertThat(refusal(bench.say(tryFor(exclusive("b"))))).isEqualTo(Refusal.HELD);
        assertFreedAfter(bench, millis);
    }

    @Test
    void keep_repeatedLater_prolongsNothing() {
        kept(5_000);

        assertThat(bench.run(ofSeconds(2)).say(keep("a", 5_000))).isEqualTo(bench.released(1));

        assertFreedAfter(bench, 3_000);
    }

    @Test
    void keep_inTheBatchOfARenewal_doesNotGetTheTimeOfThatRenewal() {
        bench.say(tryFor(exclusive("a")));

        LockStep step = bench.step(renew("a"), keep("a", 500));

        assertThat(refusal(step.replies().get(0).reply())).isEqualTo(Refusal.LOST);
        assertFreedAfter(bench, 500);
    }

    @Test
    void keptLease_isReleasedToEveryCommandOfItsHolder_alsoAtTheNextOwner() {
        kept(200_000);
        ShardBench next = bench.run(ofSeconds(90)).crashTo("m2");

        assertThat(next.say(keep("a", 900_000))).isEqualTo(next.released(1));
        assertThat(next.say(keep("a", 1))).isEqualTo(next.released(1));
        assertThat(next.say(release("a"))).isEqualTo(next.released(1));
        assertThat(next.say(cancel("a"))).isEqualTo(Commands.cancelled(false, false));
        next.step(withdraw("a", Commands.COORDINATOR, 1), close("a", Commands.COORDINATOR, 1));
        assertThat(next.step(renew("a"), confirm("a", 1), downgrade("a"), tryFor(exclusive("a")))
                        .replies())
                .hasSize(4)
                .allMatch(answer -> refusal(answer.reply()) == Refusal.LOST);
        assertThat(next.say(check(next.token(1)))).isEqualTo(new LockReply.Checked(false, next.token(1)));

        assertFreedAfter(next, 110_000);
    }

    @Test
    void keep_beforeTheFirstRenewal_isNotUndoneByALateWithdrawal() {
        kept(5_000);

        bench.step(withdraw("a", Commands.COORDINATOR, 1));

        assertFreedAfter(bench, 5_000);
    }

    @Test
    void keptLease_whenItsTimeIsOver_goesToTheNextWaiterAndTellsNoLoss() {
        bench.say(tryFor(exclusive("a")));
        Ticket ticket = ShardBench.ticket(bench.say(waitFor(exclusive("b"))));
        LockStep released = bench.step(keep("a", 3_000));

        LockStep over = bench.after(ofSeconds(3)).step();

        assertThat(released.pushes()).isEmpty();
        assertThat(released.changes()).extracting(LockChange::cause).containsExactly(LockChange.Cause.KEPT);
        assertThat(over.pushes()).containsExactly(ShardBench.grantedFromQueue("b", 2, ticket));
        assertThat(over.changes())
                .extracting(LockChange::cause)
                .containsExactly(LockChange.Cause.RELEASED, LockChange.Cause.GRANTED);
        assertThat(bench.say(keep("a", 3_000))).isEqualTo(bench.released(1));
    }

    @Test
    void keptLease_whenBroken_freesTheLockAndTellsNoLoss() {
        kept(60_000);

        LockStep step = bench.step(breaking(1));

        assertThat(step.replies().get(0).reply()).isEqualTo(bench.broken(1));
        assertThat(step.pushes()).isEmpty();
        assertThat(bench.holders()).isEmpty();
        assertThat(bench.soft().deadlines).isEmpty();
    }

    @Test
    void keptLease_afterACrashOfItsOwner_lastsOneIntervalLongerAtMost() {
        kept(3_600_000);

        ShardBench next = bench.run(ofSeconds(3_029)).crashTo("m2");

        assertFreedAfter(next, 600_000);
    }

    @Test
    void keptLease_afterAHandover_keepsItsTime() {
        kept(100_000);

        ShardBench next = bench.run(ofSeconds(40)).handOverTo("m2");

        assertFreedAfter(next, 60_001);
    }

    @Test
    void keep_ofAnotherSubjectOrGrant_changesNothing() {
        bench.say(tryFor(ownedBy("ann", exclusive("a"))));
        AttemptId from = Commands.from(Commands.COORDINATOR);
        LeaseKey key = Commands.key("a");

        LockStep step = bench.step(
                new LockCommand.ReleaseAfter(from, key, Optional.empty(), 500, new Principal("bob", false)),
                new LockCommand.ReleaseAfter(from, key, Optional.of(bench.token(9)), 500, new Principal("ann", false)));

        assertThat(step.replies())
                .map(answer -> refusal(answer.reply()))
                .containsExactly(Refusal.FORBIDDEN, Refusal.LOST);
        assertThat(step.changed()).isFalse();
    }
}
