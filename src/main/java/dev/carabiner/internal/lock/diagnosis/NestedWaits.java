package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.LockOptions;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The nested waits of this member's callers. Only the coordinator knows which leases a waiter
 * holds. They are not part of the {@link LeaseRequest}, so a retry may name different leases.
 */
public final class NestedWaits {
    /** How long each wait of a cycle must have lasted. Such a wait counts as old. */
    static final Duration MIN_AGE = Duration.ofSeconds(5);

    private static final String TOPIC = "waits";
    /** The bytes for tracking waits. Further waits are served as usual, but not examined. */
    private static final long MEMORY_LIMIT = 8 << 20;
    /** The bytes of waits in one response: about a thousand waits, oldest first. */
    private static final long RESPONSE_LIMIT = 256 << 10;

    private static final int LEASE_BYTES = 64;

    private final Ticker ticker;
    private final Surveys surveys;
    /** Oldest first. */
    private final Map<LeaseKey, Entry> entries = new LinkedHashMap<>();

    private Runnable onWait = () -> {};
    private long lastSerial;
    private long bytes;

    private final class Entry {
        final long serial = ++lastSerial;
        final long sinceNanos = ticker.nanoTime();
        final LeaseRequest request;
        final List<LockOptions.Held> holding;
        final long size;
        /** The acquires in flight for this wait. A retry overlaps the request it replaces. */
        int calls;

        Entry(LeaseRequest request, List<LockOptions.Held> holding) {
            this.request = request;
            this.holding = holding;
            this.size = request.bytes()
                    + holding.stream()
                            .mapToLong(held -> LEASE_BYTES + 2L * held.lock().length())
                            .sum();
        }

        long waitedMillis() {
            return (ticker.nanoTime() - sinceNanos) / 1_000_000;
        }

        boolean isOld() {
            return waitedMillis() >= MIN_AGE.toMillis();
        }
    }

    NestedWaits(Ticker ticker, Surveys surveys) {
        this.ticker = ticker;
        this.surveys = surveys;
        surveys.register(TOPIC, query -> oldest());
    }

    /** Tracks a wait while its acquire is in flight, and returns the acquire's own future. */
    public <T> Future<T> track(LeaseRequest request, List<LockOptions.Held> holding, Supplier<Future<T>> acquire) {
        Entry known = entries.get(request.key());
        if (known == null ? bytes >= MEMORY_LIMIT : !known.request.equals(request)) {
            return acquire.get();
        }
        Entry entry = known != null && known.holding.equals(holding) ? known : new Entry(request, holding);
        if (entry.calls++ == 0) {
            entries.remove(request.key());
            entries.put(request.key(), entry);
            bytes += entry.size;
            onWait.run();
        }
        return acquire.get().onComplete(outcome -> {
            if (--entry.calls == 0) {
                entries.remove(request.key(), entry);
                bytes -= entry.size;
            }
        });
    }

    void onWait(Runnable listener) {
        onWait = listener;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    boolean has(LeaseKey key) {
        return entries.containsKey(key);
    }

    boolean hasOld() {
        return !entries.isEmpty() && entries.values().iterator().next().isOld();
    }

    /** Returns the old waits of all members that respond, oldest first. */
    Future<List<NestedWait>> queryAll() {
        List<NestedWait> all = new ArrayList<>();
        return surveys.queryAll(
                        TOPIC,
                        new JsonObject(),
                        (member, response) -> Surveys.objects(response, TOPIC)
                                .forEach(wait -> all.add(NestedWait.from(member.id(), wait))))
                .map(silent -> all.stream()
                        .sorted(Comparator.comparingLong(NestedWait::waitedMillis)
                                .reversed())
                        .toList());
    }

    private JsonObject oldest() {
        JsonArray waits = new JsonArray();
        long room = RESPONSE_LIMIT;
        for (Entry entry : entries.values()) {
            room -= entry.size;
            if (room < 0 || !entry.isOld()) {
                break;
            }
            waits.add(new NestedWait("", entry.serial, entry.request, entry.holding, entry.waitedMillis()).toJson());
        }
        return JsonObject.of(TOPIC, waits);
    }
}
