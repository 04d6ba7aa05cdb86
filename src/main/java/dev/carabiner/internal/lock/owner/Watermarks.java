package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.lock.rules.AttemptId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the watermark of each coordinator. An attempt below it is <i>closed</i>, and the owner
 * drops its command. So a late copy has no effect after its caller has received another response.
 * Above the watermark, a window against replays recognizes copies.
 */
public final class Watermarks {
    /** An attempt that is overtaken by this many of its coordinator's may be taken for a copy. */
    static final int REPLAY_WINDOW = 256;

    // Owned by the coordination context.
    private final Map<String, Long> closedBelow = new HashMap<>();

    /** For each coordinator, the highest number that has arrived, by its remainder modulo the window. */
    private final Map<String, long[]> arrived = new HashMap<>();

    public void update(String coordinator, long lowest) {
        closedBelow.merge(coordinator, lowest, Math::max);
    }

    boolean isClosed(AttemptId origin) {
        Long lowest = closedBelow.get(origin.coordinator());
        return lowest != null && origin.number() < lowest;
    }

    /** Records an attempt. Returns false for each further copy of it, however late. */
    boolean arrivesFirst(AttemptId origin) {
        long[] highest = arrived.computeIfAbsent(origin.coordinator(), first -> emptyWindow());
        int slot = Math.floorMod(origin.number(), REPLAY_WINDOW);
        if (origin.number() <= highest[slot]) {
            return false;
        }
        highest[slot] = origin.number();
        return true;
    }

    private static long[] emptyWindow() {
        long[] highest = new long[REPLAY_WINDOW];
        Arrays.fill(highest, Long.MIN_VALUE);
        return highest;
    }

    public void forget(String coordinator) {
        closedBelow.remove(coordinator);
        arrived.remove(coordinator);
    }

    Map<String, Long> snapshot() {
        return Map.copyOf(closedBelow);
    }
}
