package dev.carabiner.internal.lock.rules;

import static dev.carabiner.internal.lock.rules.Commands.exclusive;
import static dev.carabiner.internal.lock.rules.Commands.keep;
import static dev.carabiner.internal.lock.rules.Commands.renew;
import static dev.carabiner.internal.lock.rules.Commands.tryFor;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.lock.messages.ShardStateCodec;
import dev.carabiner.internal.lock.messages.StoredTokens;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CheckpointsTest {
    private static ShardBench checkpointing(ShardBench bench) {
        bench.soft().beginCheckpoints(bench.now().nanos());
        return bench;
    }

    private static ShardBench holding(long ttlMillis) {
        ShardBench bench = checkpointing(ShardBench.open());
        bench.say(tryFor(exclusive("a", ttlMillis)));
        return bench;
    }

    private static ShardBench crashed(ShardBench bench) {
        return checkpointing(bench.crashTo("next"));
    }

    private static long leftMillis(ShardBench bench) {
        return bench.view().holders().get(0).remainingMillis();
    }

    @ParameterizedTest
    @CsvSource({"15000, 10000", "40000, 20000", "3600000, 30000"})
    void crash_atAnyTime_addsAtMostTheBound_andTakesNothing(long ttl, long bound) {
        ShardBench bench = holding(ttl);
        for (long left = ttl - 700; left > 0; left -= 700) {
            assertThat(leftMillis(crashed(bench.run(ofMillis(700))))).isBetween(left, left + bound);
        }
    }

    @Test
    void crash_underAMinimumHold_addsAtMostATwentieth() {
        ShardBench bench = holding(10_000);
        bench.say(keep("a", 70_000));
        for (long left = 69_700; left > 0; left -= 300) {
            assertThat(leftMillis(crashed(bench.run(ofMillis(300))))).isBetween(left, left + 3_500);
        }
    }

    @Test
    void owners_thatEachLastTenSeconds_letALeaseEnd() {
        ShardBench bench = holding(59_000);
        for (int owner = 0; owner < 6; owner++) {
            assertThat(bench.holders()).containsExactly("a");
            bench = crashed(bench).run(ofSeconds(10));
        }
        assertThat(bench.holders()).isEmpty();
    }

    @Test
    void extension_afterACheckpoint_isCommitted() {
        for (LockCommand command : List.of(renew("a"), tryFor(exclusive("a", 40_000)), Commands.confirm("a", 1))) {
            ShardBench bench = holding(40_000);
            bench.say(renew("a"));

            assertThat(bench.run(ofSeconds(25)).step(command).changed()).isTrue();
            assertThat(leftMillis(crashed(bench))).isEqualTo(40_000);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {3_000, 10_000, 21_000, 30_000, 60_000})
    void lease_renewedWhenDue_causesNoWrite(long ttl) {
        ShardBench bench = holding(ttl);
        bench.say(renew("a"));
        ShardState written = bench.state();
        for (int renewal = 0; renewal < 20; renewal++) {
            bench.run(ofMillis(ttl / 3)).say(renew("a"));
        }
        assertThat(bench.state()).isSameAs(written);
    }

    @Test
    void lease_renewedForLessThanBefore_keepsThatOverACrash() {
        ShardBench bench = holding(600_000).run(ofSeconds(598));
        bench.say(renew("a", 45_000));

        assertThat(leftMillis(crashed(bench))).isEqualTo(45_000);
    }

    @Test
    void owner_thatStopsWithoutASuccessor_addsNothing() {
        ShardBench bench = holding(3_600_000).run(ofSeconds(20));
        bench.soft().checkpointAllBy(bench.now().nanos());
        bench.step();

        assertThat(leftMillis(crashed(bench))).isEqualTo(3_580_000);
    }

    @Test
    void owner_thatStopsWithoutASuccessor_keepsAnUnconfirmedGrantShort() {
        ShardBench bench = holding(10_000);
        bench.say(Commands.waitFor(exclusive("b", 3_600_000)));
        bench.say(Commands.release("a"));
        bench.run(ofSeconds(1)).soft().checkpointAllBy(bench.now().nanos());
        bench.step();
        assertThat(leftMillis(crashed(bench))).isEqualTo(2_000);

        bench.say(Commands.confirm("b", 2));
        assertThat(leftMillis(crashed(bench))).isEqualTo(3_600_000);
    }

    @Test
    void beginAnew_dropsCheckpoints() {
        ShardBench anew = holding(40_000).run(ofSeconds(25)).beginAnew(ofSeconds(2));

        assertThat(leftMillis(crashed(anew.run(ofSeconds(3))))).isEqualTo(40_000);
    }

    @Test
    void shard_withCheckpoints_isReadAsWritten() {
        ShardBench bench = holding(40_000);
        bench.say(keep("a", 28_000));
        bench.say(tryFor(exclusive(new LockName("other"), "b", 40_000)));
        ShardState state = bench.run(ofSeconds(25)).state();
        Buffer bytes = ShardStateCodec.encode(state, Format.NEWEST);

        assertThat(state.leases().values())
                .hasSize(2)
                .allMatch(held -> held.get(0).checkpointMillis() > 0);
        assertThat(ShardStateCodec.decode(bytes)).isEqualTo(state);
        assertThat(StoredTokens.last(bytes)).isEqualTo(state.lastToken());
    }
}
