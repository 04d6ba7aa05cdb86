package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockLimits;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * Tracks the watermark of each coordinator. An attempt below it is <i>closed</i>, and the owner
 * drops its command. So a late copy has no effect after its caller has received another response.
 * Above the watermark, it remembers which attempts have arrived, to recognize copies.
 */
public final class Watermarks {
    /**
     * How many attempts to remember, in windows of acquires. It exceeds what a coordinator has in
     * flight, because each shard takes its part of a message in turn, and not in the order of numbers.
     */
    private static final int REPLAY_WINDOWS = 16;

    private final int replayLimit;

    // Owned by the coordination context.
    private final Map<String, Long> closedBelow = new HashMap<>();

    /** For each coordinator, the highest numbers of open attempts that have arrived. */
    private final Map<String, TreeSet<Long>> arrived = new HashMap<>();

    public Watermarks(LockLimits limits) {
        this.replayLimit = REPLAY_WINDOWS * LockLimits.WINDOW_GROWTH_LIMIT * limits.window();
    }

    public void update(String coordinator, long lowest) {
        closedBelow.merge(coordinator, lowest, Math::max);
    }

    boolean isClosed(AttemptId origin) {
        Long lowest = closedBelow.get(origin.coordinator());
        return lowest != null && origin.number() < lowest;
    }

    /**
     * Records an open attempt. Returns false for each further copy of it, however late, and for an
     * attempt that is too old to tell.
     */
    boolean arrivesFirst(AttemptId origin) {
        TreeSet<Long> numbers = arrived.computeIfAbsent(origin.coordinator(), first -> new TreeSet<>());
        boolean isNew = numbers.add(origin.number());
        long watermark = closedBelow.getOrDefault(origin.coordinator(), Long.MIN_VALUE);
        while (numbers.size() > replayLimit || numbers.first() < watermark) {
            numbers.pollFirst();
        }
        return isNew && origin.number() >= numbers.first();
    }

    public void forget(String coordinator) {
        closedBelow.remove(coordinator);
        arrived.remove(coordinator);
    }

    Map<String, Long> snapshot() {
        return Map.copyOf(closedBelow);
    }
}
