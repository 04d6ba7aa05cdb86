package dev.carabiner.internal.lock.rules;

import static dev.carabiner.internal.lock.rules.Commands.downgrade;
import static dev.carabiner.internal.lock.rules.Commands.exclusive;
import static dev.carabiner.internal.lock.rules.Commands.permits;
import static dev.carabiner.internal.lock.rules.Commands.release;
import static dev.carabiner.internal.lock.rules.Commands.shared;
import static dev.carabiner.internal.lock.rules.Commands.tryFor;
import static dev.carabiner.internal.lock.rules.Commands.waitFor;
import static dev.carabiner.internal.lock.rules.Commands.withdraw;
import static dev.carabiner.internal.lock.rules.ShardBench.message;
import static dev.carabiner.internal.lock.rules.ShardBench.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.values.LockMode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests that a writer becomes a reader without letting go, and never the other way. */
final class LockRulesDowngradeTest {
    private final ShardBench bench = ShardBench.open();
    private final LockReply downgraded = new LockReply.Downgraded(bench.token(1));

    @Test
    void downgrade_letsInTheReadersBeforeTheNextWriter() {
        bench.say(tryFor(exclusive("a")));
        bench.step(waitFor(shared("r1")), waitFor(shared("r2")), waitFor(exclusive("w")), waitFor(shared("r3")));

        assertThat(bench.say(downgrade("a"))).isEqualTo(downgraded);

        assertThat(bench.holders()).containsExactly("a", "r1", "r2");
        assertThat(bench.waiters()).containsExactly("w", "r3");
        assertThat(bench.view().mode()).contains(LockMode.SHARED);
    }

    @Test
    void downgrade_keepsTheTimeThatIsLeft() {
        bench.say(tryFor(exclusive("a")));

        bench.run(Duration.ofSeconds(4)).say(downgrade("a"));

        assertThat(bench.view().holders().get(0).remainingMillis()).isEqualTo(6_000);
    }

    @Test
    void downgrade_repeatedAtTheNextOwner_isAnsweredTheSameAndOutlastsALateWithdrawal() {
        bench.say(tryFor(exclusive("a")));
        bench.say(downgrade("a"));
        ShardBench next = bench.crashTo("m2");

        next.step(withdraw("a", Commands.COORDINATOR, 1));

        assertThat(next.say(downgrade("a"))).isEqualTo(downgraded);
        assertThat(next.say(tryFor(shared("r")))).isEqualTo(next.granted(2));
    }

    @Test
    void acquire_ofADowngradedLeaseAsExclusive_isRefusedWithTheReason() {
        bench.say(tryFor(exclusive("a")));
        bench.say(downgrade("a"));

        LockReply reply = bench.say(tryFor(exclusive("a")));

        assertThat(refusal(reply)).isEqualTo(Refusal.CONFLICT);
        assertThat(message(reply)).contains("cannot become exclusive", "wait for each other");
        assertThat(bench.view().mode()).contains(LockMode.SHARED);
    }

    @Test
    void downgrade_ofPermits_changesNothing() {
        bench.say(tryFor(permits("a", 1, 1)));

        LockStep step = bench.step(downgrade("a"));

        assertThat(refusal(step.replies().get(0).reply())).isEqualTo(Refusal.CONFLICT);
        assertThat(step.changed()).isFalse();
    }

    @Test
    void downgrade_ofAGrantThatIsNotDeliveredYet_leavesItExclusive() {
        bench.say(tryFor(exclusive("a")));
        bench.say(waitFor(exclusive("b")));
        bench.say(release("a"));

        assertThat(refusal(bench.say(downgrade("b")))).isEqualTo(Refusal.LOST);
        assertThat(bench.view().mode()).contains(LockMode.EXCLUSIVE);
    }

    @Test
    void downgrade_ofALeaseThatItsBatchEnds_isNotConfirmed() {
        bench.say(tryFor(exclusive("a")));

        LockStep step = bench.step(downgrade("a"), release("a"));

        assertThat(refusal(step.replies().get(0).reply())).isEqualTo(Refusal.LOST);
    }

    @Test
    void downgrade_duringTheGrace_isNotConfirmed() {
        bench.say(tryFor(exclusive("a")));

        assertThat(refusal(bench.beginAnew(Duration.ofSeconds(2)).say(downgrade("a"))))
                .isEqualTo(Refusal.UNAVAILABLE);
    }
}
