package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory of the parsed JSON that waits in one queue. A tree can take forty times the
 * bytes of its text. A plain request is too small to count. Thread-safe.
 */
public final class JsonBudget {
    private static final int FREE_BYTES = 2_000;
    /** More than any valid acquire takes. */
    private static final int WIDE_BYTES = 64 << 10;

    private static final int VALUE_BYTES = 64;
    /** A map keeps the view of its entries, once anything has read them. */
    private static final int VIEW_BYTES = 24;
    /** The event bus brings any object. Deeper levels do not count, and are refused later. */
    private static final int DEPTH_LIMIT = 100;

    private final long limitBytes;
    private final long wideLimitBytes;
    private final Map<Kind, AtomicLong> usedBytes = new ConcurrentHashMap<>();

    /** Each kind has a budget of its own, so that wide requests keep out no renewal or acquire. */
    private record Kind(boolean isUrgent, boolean isWide) {}

    /** Returns a budget of this part of the heap, and of a sixteenth for wide requests. */
    public static JsonBudget ofHeap(int parts) {
        long heap = Runtime.getRuntime().maxMemory();
        return new JsonBudget(heap / parts, heap / 16);
    }

    JsonBudget(long limitBytes, long wideLimitBytes) {
        this.limitBytes = limitBytes;
        this.wideLimitBytes = wideLimitBytes;
    }

    /**
     * Takes room for the JSON of a request, and returns what gives it back. The last request that
     * gets room may exceed it.
     *
     * @throws OperationFailure {@code too_many}
     */
    public Runnable take(String op, Object json) {
        long bytes = countedBytes(json);
        if (bytes == 0) {
            return () -> {};
        }
        Kind kind = new Kind(RenewalsAndReleases.includes(op), bytes > WIDE_BYTES);
        AtomicLong used = usedBytes.computeIfAbsent(kind, _ -> new AtomicLong());
        if (used.getAndAdd(bytes) >= (kind.isWide ? wideLimitBytes : limitBytes)) {
            used.addAndGet(-bytes);
            throw LockFailures.saturated("large requests at this member: too many (expected: fewer at once)");
        }
        return () -> used.addAndGet(-bytes);
    }

    /** Estimates the memory of a tree, beyond that of a plain request. */
    public static long countedBytes(@Nullable Object json) {
        return Math.max(0, bytes(json, DEPTH_LIMIT) - FREE_BYTES);
    }

    private static long bytes(@Nullable Object json, int levels) {
        long bytes = VALUE_BYTES;
        switch (json) {
            case JsonObject object -> bytes = bytes(object.getMap(), levels);
            case JsonArray array -> bytes = bytes(array.getList(), levels);
            case String text -> bytes += (long) Character.BYTES * text.length();
            case Map<?, ?> fields
            when levels > 0 -> {
                bytes += VIEW_BYTES;
                for (Map.Entry<?, ?> field : fields.entrySet()) {
                    bytes += bytes(field.getKey(), 0) + bytes(field.getValue(), levels - 1);
                }
            }
            case List<?> items
            when levels > 0 -> {
                for (Object item : items) {
                    bytes += bytes(item, levels - 1);
                }
            }
            case null, default -> {}
        }
        return bytes;
    }
}
