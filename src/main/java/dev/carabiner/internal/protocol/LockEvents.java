package dev.carabiner.internal.protocol;

import io.vertx.core.json.JsonObject;

/** The events about locks. */
public final class LockEvents {
    /** Sent to clients that watch a lock. */
    public static final String CHANGED = "lock.changed";
    /** Sent to the holder of a lost lease. */
    public static final String LOST = "lock.lost";

    private LockEvents() {}

    /** Whether a {@link #CHANGED} event is more than a renewal. A minimum hold has that cause too. */
    public static boolean changesHolders(JsonObject changed) {
        return !"renewed".equals(changed.getString("cause")) || changed.getBoolean("kept", false);
    }
}
