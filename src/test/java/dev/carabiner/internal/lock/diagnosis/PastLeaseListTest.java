package dev.carabiner.internal.lock.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.values.LockMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class PastLeaseListTest {
    private final Random random = new Random(1);

    @Test
    void anyChanges_behaveAsAnArrayList() {
        PastLeaseList list = new PastLeaseList();
        List<PastLease> expected = new ArrayList<>();
        for (int step = 0; step < 10_000; step++) {
            boolean grows = step / 100 % 2 == 0;
            PastLease lease = any();
            if (expected.isEmpty() || random.nextInt(10) < (grows ? 7 : 2)) {
                int index = random.nextBoolean() ? expected.size() : random.nextInt(expected.size() + 1);
                expected.add(index, lease);
                list.add(index, lease);
            } else if (random.nextInt(5) == 0) {
                int index = random.nextInt(expected.size());
                assertThat(list.set(index, lease)).isEqualTo(expected.set(index, lease));
            } else {
                assertThat(list.removeOldest()).isEqualTo(expected.remove(0));
            }
            assertThat(List.copyOf(list)).isEqualTo(expected);
        }
    }

    private PastLease any() {
        return new PastLease(
                "holder-" + random.nextInt(2),
                random.nextLong(),
                random.nextInt(4) == 0 ? LockMode.SHARED : LockMode.EXCLUSIVE,
                random.nextLong(),
                random.nextLong(),
                random.nextInt(4) == 0 ? LockChange.Cause.BROKEN : LockChange.Cause.RELEASED,
                Optional.of(new BreakNote("admin", "127.0.0.1", "stuck")).filter(note -> random.nextInt(4) == 0));
    }
}
