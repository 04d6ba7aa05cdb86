package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Lets a member claim only a few large shards at a time. A claim reads and writes a whole shard on the
 * event loop. All at once would stop the heartbeats of a leader, and its successor would fare the same.
 */
final class LargeClaims {
    static final int AT_ONCE = 2;

    private final Timers timers;

    // Owned by the coordination context.
    private final Set<Integer> running = new HashSet<>();
    private final Map<Integer, Runnable> waiting = new LinkedHashMap<>();

    LargeClaims(Timers timers) {
        this.timers = timers;
    }

    /** Whether the claim of this shard may go on. If not, {@code again} runs when it may. */
    boolean admits(int shard, Runnable again) {
        if (running.size() < AT_ONCE) {
            running.add(shard);
        } else if (!running.contains(shard)) {
            waiting.put(shard, again);
        }
        return running.contains(shard);
    }

    /** Notes that a claim has ended, or pauses before another try. */
    void ended(int shard) {
        if (running.remove(shard) && !waiting.isEmpty()) {
            Map.Entry<Integer, Runnable> next = waiting.entrySet().iterator().next();
            running.add(next.getKey());
            Timers.Timer unused = timers.after(Duration.ZERO, next.getValue());
            waiting.remove(next.getKey());
        }
    }
}
