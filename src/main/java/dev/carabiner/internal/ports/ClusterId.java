package dev.carabiner.internal.ports;

import io.vertx.core.Future;
import java.util.Optional;

/** A random text that lasts as long as the registers, as this member knows it. Any thread may ask. */
public interface ClusterId {
    /** Returns the id that this member has read last; empty only before it has joined. */
    Optional<String> current();

    /** Returns the id that {@link #current} has replaced, if this member has moved to other registers. */
    Optional<String> former();

    /**
     * Completes when {@link #current} is the id of the registers that this member uses now. That is
     * at once, unless it has just left a group. Fails within 2 s if it cannot read the id.
     */
    Future<Void> confirm();
}
