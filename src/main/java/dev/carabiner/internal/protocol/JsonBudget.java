package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory of the parsed JSON that waits in one queue. A tree can take forty times the
 * bytes of its text. Ordinary requests are too small to count, and so are never refused here.
 * Thread-safe.
 */
public final class JsonBudget {
    private static final int FREE_BYTES = 2_000;
    private static final int VALUE_BYTES = 64;
    /** The event bus brings any object. Deeper levels do not count, and are refused later. */
    private static final int DEPTH_LIMIT = 100;

    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    /** Renewals and releases have a budget of their own, which no other request can spend. */
    private final AtomicLong urgentBytes = new AtomicLong();

    /** Returns a budget of a 32nd of the heap. The last request that fits may exceed it. */
    public static JsonBudget ofHeap() {
        return new JsonBudget(Runtime.getRuntime().maxMemory() / 32);
    }

    JsonBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /**
     * Takes room for the JSON of a request, and returns what gives it back.
     *
     * @throws OperationFailure {@code too_many}
     */
    public Runnable take(String op, Object json) {
        long bytes = bytes(json, DEPTH_LIMIT) - FREE_BYTES;
        if (bytes <= 0) {
            return () -> {};
        }
        AtomicLong used = RenewalsAndReleases.includes(op) ? urgentBytes : usedBytes;
        if (used.getAndAdd(bytes) >= limitBytes) {
            used.addAndGet(-bytes);
            throw LockFailures.saturated("large requests at this member: too many (expected: fewer at once)");
        }
        return () -> used.addAndGet(-bytes);
    }

    private static long bytes(@Nullable Object json, int levels) {
        long bytes = VALUE_BYTES;
        switch (json) {
            case JsonObject object -> bytes = bytes(object.getMap(), levels);
            case JsonArray array -> bytes = bytes(array.getList(), levels);
            case String text -> bytes += (long) Character.BYTES * text.length();
            case Map<?, ?> fields
            when levels > 0 -> {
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
