package dev.carabiner.internal.lock.rules;

import static dev.carabiner.internal.lock.rules.Commands.permits;
import static dev.carabiner.internal.lock.rules.Commands.release;
import static dev.carabiner.internal.lock.rules.Commands.tryFor;
import static dev.carabiner.internal.lock.rules.Commands.waitAgain;
import static dev.carabiner.internal.lock.rules.Commands.waitFor;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.lock.messages.ShardStateCodec;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests semaphores whose callers have different limits. */
final class LockRulesLimitsTest {
    private final ShardBench bench = ShardBench.open();

    private static LeaseRequest allowing(String id, int limit) {
        return new LeaseRequest(Commands.key(id), LockMode.PERMIT, 1, limit, 10_000, "", "{}", "", true);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 12})
    void limit_thatIsRaisedInUse_countsOnceTheLastOldHolderHasLeft(int old) {
        bench.say(tryFor(allowing("first", old + 3)));
        bench.say(tryFor(permits("old", 1, old)));
        IntStream.range(0, old + 5).forEach(i -> bench.say(waitFor(allowing("new-" + i, old + 3))));
        assertThat(bench.holders()).hasSize(old).contains("old");
        assertThat(bench.view().limit()).isEqualTo(old);
        assertThat(ShardStateCodec.decode(ShardStateCodec.encode(bench.state(), Format.NEWEST)))
                .isEqualTo(bench.state());

        bench.say(release("old"));

        assertThat(bench.holders()).hasSize(old + 3);
    }

    @Test
    void limits_thatAllowNoOther_conflictAlsoBehindOneThatDoes() {
        bench.step(tryFor(allowing("a", 2)), tryFor(permits("b", 1, 3)));
        assertThat(ShardBench.message(bench.say(waitFor(permits("c", 1, 4))))).endsWith("limit 3");

        bench.step(release("b"), waitFor(allowing("d", 1)), waitFor(permits("e", 1, 5)));
        assertThat(ShardBench.message(bench.say(waitFor(permits("f", 1, 4))))).endsWith("limit 5");
    }

    @Test
    void wait_ofAFormerOwner_endsANewerOneThatConflictsWithIt() {
        bench.say(tryFor(allowing("a", 1)));
        Ticket ticket = ShardBench.ticket(bench.say(waitFor(permits("old", 1, 2))));
        ShardBench next = bench.crashTo("other");
        next.step(waitFor(allowing("b", 9)), waitFor(permits("new", 1, 3)));

        next.say(waitAgain(permits("old", 1, 2), ticket));

        assertThat(next.waiters()).containsExactly("old", "b");
    }
}
