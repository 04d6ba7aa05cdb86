package dev.carabiner.internal.lock.owner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.messages.Interest;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which coordinators an owner informs. */
final class InterestedCoordinatorsTest {
    private static final LockChange A = change("a");
    private static final LockChange B = change("b");

    private final ManualTime time = new ManualTime();
    private final InterestedCoordinators coordinators = new InterestedCoordinators(time);

    private static LockChange change(String lock) {
        LeaseKey key = new LeaseKey(new LockName(lock), new LeaseId("1"));
        return new LockChange(key, "", "", new FencingToken(7), LockChange.Cause.GRANTED, true);
    }

    @Test
    void sort_givesEachCoordinatorWhatItWants_inOrder() {
        coordinators.update("m1", Interest.ALL);
        coordinators.update("m2", Interest.of(List.of(new LockName("b")), List.of()));
        coordinators.update("m3", Interest.of(List.of(), List.of("c")));
        assertThat(coordinators.byCoordinator(List.of(B, A, B)))
                .isEqualTo(Map.of("m1", List.of(B, A, B), "m2", List.of(B, B)));
    }

    @Test
    void sort_aNewInterest_replacesTheFormer() {
        coordinators.update("m1", Interest.of(List.of(new LockName("a")), List.of()));
        coordinators.update("m1", Interest.of(List.of(new LockName("b")), List.of()));
        assertThat(coordinators.byCoordinator(List.of(A, B))).isEqualTo(Map.of("m1", List.of(B)));
        coordinators.update("m1", Interest.NONE);
        assertThat(coordinators.byCoordinator(List.of(A, B))).isEmpty();
        assertThat(coordinators.size()).isZero();
    }

    @Test
    void sort_whatWasNotSaidAgainForSixSeconds_isForgotten() {
        coordinators.update("m1", Interest.ALL);
        time.passMillis(4_000);
        coordinators.update("m2", Interest.ALL);
        time.passMillis(1_999);
        assertThat(coordinators.byCoordinator(List.of(A))).containsOnlyKeys("m1", "m2");
        time.passMillis(1);
        assertThat(coordinators.byCoordinator(List.of(A))).containsOnlyKeys("m2");
        assertThat(coordinators.size()).isEqualTo(1);
    }

    @Test
    void gone_isForgottenAtOnce() {
        coordinators.update("m1", Interest.ALL);
        coordinators.remove("m1");
        assertThat(coordinators.byCoordinator(List.of(A))).isEmpty();
    }
}
