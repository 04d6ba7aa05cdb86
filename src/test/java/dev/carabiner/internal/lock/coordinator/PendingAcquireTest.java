package dev.carabiner.internal.lock.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.LogLines;
import dev.carabiner.internal.lock.coordinator.AcquirePhase.Transition;
import dev.carabiner.internal.lock.service.LockTestCluster;
import io.vertx.core.Promise;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PendingAcquireTest {
    private final PendingAcquire acquire = new PendingAcquire(
            1,
            0,
            new PendingAcquire.Arrival(
                    LockTestCluster.request("a"), 0, 0, Promise.promise(), new CurrentRequest().capture()),
            Optional.empty());

    @Test
    void apply_aTransitionThatIsNotListed_isLoggedAndFailsATest() {
        acquire.apply(Transition.ADMIT);
        acquire.apply(Transition.WITHDRAW);

        try (LogLines log = LogLines.of(PendingAcquire.class.getName())) {
            assertThatThrownBy(() -> acquire.apply(Transition.DELIVER)).isInstanceOf(AssertionError.class);
            assertThat(log.with("an acquire got DELIVER in phase WITHDRAWING")).hasSize(1);
        }
    }

    @Test
    void table_afterAWithdrawal_allowsNoDelivery() {
        assertThat(reachableFrom(AcquirePhase.WITHDRAWING))
                .containsExactlyInAnyOrder(AcquirePhase.WITHDRAWING, AcquirePhase.ENDED);
        assertThat(Transition.DELIVER.isLegalIn(AcquirePhase.WITHDRAWING)).isFalse();
        assertThat(Transition.values()).noneMatch(transition -> transition.isLegalIn(AcquirePhase.ENDED));
    }

    @Test
    void table_hasNoPhaseThatIsUnreachableOrADeadEnd() {
        assertThat(reachableFrom(AcquirePhase.NEW)).containsExactlyInAnyOrder(AcquirePhase.values());
        assertThat(AcquirePhase.values()).allMatch(phase -> reachableFrom(phase).contains(AcquirePhase.ENDED));
    }

    private static Set<AcquirePhase> reachableFrom(AcquirePhase start) {
        Set<AcquirePhase> reached = EnumSet.of(start);
        for (int step = 0; step < AcquirePhase.values().length; step++) {
            for (Transition transition : Transition.values()) {
                if (reached.stream().anyMatch(transition::isLegalIn)) {
                    reached.add(transition.to);
                }
            }
        }
        return reached;
    }
}
