package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.lock.rules.AttemptId;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the watermark of each coordinator. An attempt below it is <i>closed</i>, and the owner
 * drops its command. So a late copy has no effect after its caller has received another response.
 */
public final class Watermarks {
    // Owned by the coordination context.
    private final Map<String, Long> closedBelow = new HashMap<>();

    public void update(String coordinator, long lowest) {
        closedBelow.merge(coordinator, lowest, Math::max);
    }

    boolean isClosed(AttemptId origin) {
        Long lowest = closedBelow.get(origin.coordinator());
        return lowest != null && origin.number() < lowest;
    }

    public void forget(String coordinator) {
        closedBelow.remove(coordinator);
    }

    Map<String, Long> snapshot() {
        return Map.copyOf(closedBelow);
    }
}
