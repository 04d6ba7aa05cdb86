package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;

/**
 * Tells all members which shards are in their grace period, and for how long, so that each member can
 * explain why nothing is granted. An owner repeats its notice while the period lasts, because members
 * join and messages get lost.
 */
public final class GraceNotices {
    private static final String TOPIC = "grace";
    private static final Duration NOTICE_INTERVAL = Duration.ofSeconds(1);

    /** Lets the shards that are claimed together share a notice. */
    private static final Duration CLAIM_DELAY = Duration.ofMillis(10);

    private final LockPorts ports;
    private final Surveys surveys;
    private final int shards;
    private final IntToLongFunction ownMillis;

    // Owned by the coordination context.
    private final Map<Integer, Long> endNanosByShard = new HashMap<>();
    private Optional<Timers.Timer> timer = Optional.empty();

    /** @param ownMillis returns the rest of a shard's grace period; 0 if this member does not serve it */
    public GraceNotices(LockPorts ports, Surveys surveys, int shards, IntToLongFunction ownMillis) {
        this.ports = ports;
        this.surveys = surveys;
        this.shards = shards;
        this.ownMillis = ownMillis;
        surveys.register(TOPIC, this::onNotice);
    }

    /** Begins the notices if this member serves the shard, and the shard is in its grace period. */
    public void onClaimed(int shard) {
        if (ownMillis.applyAsLong(shard) > 0) {
            announceAfter(CLAIM_DELAY);
        }
    }

    /** Returns the rest of a shard's grace period, as its owner last told it; empty if it has none. */
    public Optional<Duration> left(int shard) {
        return Optional.ofNullable(endNanosByShard.get(shard))
                .map(endNanos -> Duration.ofNanos(endNanos - ports.ticker().nanoTime()))
                .filter(left -> left.toMillis() > 0);
    }

    /** Returns the time until the last grace period ends; empty if no shard is in one. */
    public Optional<Duration> longestLeft() {
        return endNanosByShard.keySet().stream()
                .flatMap(shard -> left(shard).stream())
                .max(Comparator.naturalOrder());
    }

    private void announceAfter(Duration delay) {
        timer.ifPresent(Timers.Timer::cancel);
        timer = Optional.of(ports.timers().after(delay, this::announce));
    }

    private void announce() {
        JsonObject notice = new JsonObject();
        for (int shard = 0; shard < shards; shard++) {
            long millis = ownMillis.applyAsLong(shard);
            if (millis > 0) {
                notice.put(Integer.toString(shard), millis);
            }
        }
        if (!notice.isEmpty()) {
            surveys.tellAll(TOPIC, notice);
            announceAfter(NOTICE_INTERVAL);
        }
    }

    private JsonObject onNotice(JsonObject notice) {
        long nowNanos = ports.ticker().nanoTime();
        for (String shard : notice.fieldNames()) {
            endNanosByShard.put(Integer.valueOf(shard), nowNanos + notice.getLong(shard) * 1_000_000);
        }
        return new JsonObject();
    }
}
