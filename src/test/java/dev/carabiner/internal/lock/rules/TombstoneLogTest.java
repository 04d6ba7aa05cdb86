package dev.carabiner.internal.lock.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TombstoneLogTest {
    private final TombstoneLog log = new TombstoneLog();
    private final Map<LeaseKey, LeaseTombstone> expected = new LinkedHashMap<>();

    /** The log grows and shrinks in turn, so that its records move often. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anyAddsAndDrops_behaveAsALinkedHashMap(long seed) {
        LockValues values = new LockValues(seed);
        Random random = values.random();
        for (int step = 0; step < 12_000; step++) {
            LeaseKey key = new LeaseKey(values.lock(), new LeaseId("id-" + random.nextInt(100)));
            boolean grows = step / 1_500 % 2 == 0;
            if (expected.isEmpty() || random.nextInt(10) < (grows ? 8 : 2)) {
                add(any(values, key));
            } else {
                dropOldest();
            }
            LeaseKey other = new LeaseKey(values.lock(), new LeaseId("id-" + random.nextInt(100)));
            assertThat(log.find(other)).isEqualTo(Optional.ofNullable(expected.get(other)));
            assertThat(log.isEmpty()).isEqualTo(expected.isEmpty());
            if (step % 100 == 0) {
                assertThat(log.select(end -> true)).isEqualTo(List.copyOf(expected.values()));
            }
        }
    }

    private void add(LeaseTombstone ended) {
        LeaseTombstone earlier = expected.remove(ended.key());
        expected.put(ended.key(), ended);
        assertThat(log.add(ended, ended.bytes())).isEqualTo(earlier == null ? 0 : earlier.bytes());
    }

    private void dropOldest() {
        LeaseTombstone oldest = expected.values().iterator().next();
        expected.remove(oldest.key());
        assertThat(log.oldestNanos()).isEqualTo(oldest.atNanos());
        assertThat(log.removeOldest()).isEqualTo(oldest.bytes());
    }

    private static LeaseTombstone any(LockValues values, LeaseKey key) {
        LeaseTombstone.End[] ends = LeaseTombstone.End.values();
        return new LeaseTombstone(
                key,
                values.text(),
                ends[values.random().nextInt(ends.length)],
                values.maybe(values::token).filter(token -> !token.equals(FencingToken.NONE)),
                values.text(),
                values.list(3, values::invocation),
                values.random().nextLong());
    }
}
