package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.lock.messages.Interest;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.ports.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks which coordinators watch the locks that this member owns. This is soft state, like waits:
 * a coordinator resends its interest every 2 s, and the owner drops an interest that is not resent.
 * No decision depends on it, and only hints can be lost.
 */
public final class InterestedCoordinators {
    static final Duration INTEREST_TIMEOUT = Duration.ofSeconds(6);

    private final Ticker ticker;

    // Owned by the coordination context.
    private final Map<String, Coordinator> coordinators = new LinkedHashMap<>();

    public InterestedCoordinators(Ticker ticker) {
        this.ticker = ticker;
    }

    private record Coordinator(Interest interest, long updatedNanos) {}

    /** Replaces the interest of a coordinator, which always sends all of it. */
    public void update(String coordinator, Interest interest) {
        forgetOld();
        if (interest.isEmpty()) {
            coordinators.remove(coordinator);
        } else {
            coordinators.put(coordinator, new Coordinator(interest, ticker.nanoTime()));
        }
    }

    public void remove(String coordinator) {
        coordinators.remove(coordinator);
    }

    int size() {
        return coordinators.size();
    }

    /** Returns the changes to send to each interested coordinator, in their order. */
    @SuppressWarnings("MixedMutabilityReturnType")
    Map<String, List<LockChange>> byCoordinator(List<LockChange> changes) {
        if (coordinators.isEmpty()) {
            return Map.of();
        }
        forgetOld();
        Map<String, List<LockChange>> sorted = new LinkedHashMap<>();
        coordinators.forEach((id, coordinator) -> {
            List<LockChange> wanted = new ArrayList<>();
            for (LockChange change : changes) {
                if (coordinator.interest().includes(change.key().lock())) {
                    wanted.add(change);
                }
            }
            if (!wanted.isEmpty()) {
                sorted.put(id, wanted);
            }
        });
        return sorted;
    }

    private void forgetOld() {
        long now = ticker.nanoTime();
        coordinators.values().removeIf(coordinator -> now - coordinator.updatedNanos() >= INTEREST_TIMEOUT.toNanos());
    }
}
