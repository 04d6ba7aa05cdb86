package dev.carabiner.internal.lock.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Applies the reported changes of a step to the state before it, and checks that the result is the
 * state after it.
 */
final class ChangesReplay {
    private ChangesReplay() {}

    static void assertTheyTellTheStep(ShardState before, LockStep step) {
        Map<LeaseKey, FencingToken> live = leases(before);
        for (LockChange change : step.changes()) {
            switch (change.cause()) {
                case GRANTED ->
                    assertThat(live.put(change.key(), change.token()))
                            .as("granted twice: %s", change)
                            .isNull();
                case RENEWED, KEPT, DOWNGRADED -> assertThat(live).containsEntry(change.key(), change.token());
                case RELEASED, EXPIRED, BROKEN ->
                    assertThat(live.remove(change.key())).as("%s", change).isEqualTo(change.token());
            }
            boolean held = live.keySet().stream()
                    .anyMatch(key -> key.lock().equals(change.key().lock()));
            assertThat(change.held()).as("%s", change).isEqualTo(held);
        }
        assertThat(live).isEqualTo(leases(step.next()));
        if (!step.changes().isEmpty()) {
            assertThat(step.isEmpty()).isFalse();
        }
    }

    private static Map<LeaseKey, FencingToken> leases(ShardState state) {
        Map<LeaseKey, FencingToken> leases = new LinkedHashMap<>();
        state.leases().values().forEach(held -> held.forEach(lease -> leases.put(lease.key(), lease.token())));
        return leases;
    }
}
