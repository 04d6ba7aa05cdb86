package dev.carabiner.internal.lock.rules;

import static dev.carabiner.internal.lock.rules.Commands.check;
import static dev.carabiner.internal.lock.rules.Commands.confirm;
import static dev.carabiner.internal.lock.rules.Commands.exclusive;
import static dev.carabiner.internal.lock.rules.Commands.release;
import static dev.carabiner.internal.lock.rules.Commands.renew;
import static dev.carabiner.internal.lock.rules.Commands.tryFor;
import static dev.carabiner.internal.lock.rules.ShardBench.nth;
import static dev.carabiner.internal.lock.rules.ShardBench.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.values.FencingToken;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The grace of a shard that may lack commits: its lease "a" may have ended, and a successor may work. */
final class LockRulesGraceTest {
    private static final Duration GRACE = Duration.ofMillis(3 * Commands.TTL);
    private static final Duration NANO = Duration.ofNanos(1);

    private final ShardBench bench = begunAnew();

    private static ShardBench begunAnew() {
        ShardBench before = ShardBench.open();
        before.say(tryFor(exclusive("a")));
        return before.beginAnew(GRACE);
    }

    private void assertWaitsForTheGrace(LockCommand command, LockReply afterwards) {
        assertThat(refusal(bench.say(command))).isEqualTo(Refusal.UNAVAILABLE);
        assertThat(refusal(bench.run(GRACE.minus(NANO)).say(command))).isEqualTo(Refusal.UNAVAILABLE);
        assertThat(bench.after(NANO).say(command)).isEqualTo(afterwards);
    }

    @Test
    void renew_isConfirmedOnlyAfterTheGrace() {
        assertWaitsForTheGrace(renew("a"), bench.renewed(1));
    }

    @Test
    void confirm_isConfirmedOnlyAfterTheGrace() {
        assertWaitsForTheGrace(confirm("a", 1), bench.renewed(1));
    }

    @Test
    void repeatedAcquire_isConfirmedOnlyAfterTheGrace() {
        assertWaitsForTheGrace(tryFor(exclusive("a")), bench.granted(1));
    }

    @Test
    void check_isConfirmedOnlyAfterTheGrace() {
        assertWaitsForTheGrace(check(nth(1)), new LockReply.Checked(true, nth(1)));
    }

    @Test
    void answersThatLetNobodyWork_comeAtOnce() {
        assertThat(refusal(bench.say(renew("successor")))).isEqualTo(Refusal.LOST);
        assertThat(bench.say(check(nth(2)))).isEqualTo(new LockReply.Checked(false, nth(1)));
        assertThat(bench.say(release("a"))).isEqualTo(bench.released(1));
    }

    @Test
    void lease_lastsOneTtlBeyondTheGrace() {
        assertThat(bench.run(GRACE.plusMillis(Commands.TTL).minus(NANO)).holders())
                .containsExactly("a");
        assertThat(bench.run(NANO).holders()).isEmpty();
    }

    @Test
    void handover_keepsTheGraceAndTheLease() {
        ShardBench next = bench.run(GRACE.dividedBy(2)).handOverTo("m3");
        assertThat(refusal(next.say(renew("a")))).isEqualTo(Refusal.UNAVAILABLE);
        assertThat(next.run(GRACE.dividedBy(2)).say(renew("a"))).isEqualTo(next.renewed(1));
    }

    @Test
    void nextToken_isNeverABase() {
        FencingToken base = ShardBench.BASE;
        assertThat(new FencingToken(base.value() - 1).next().value()).isEqualTo(base.value() + 1);
    }
}
