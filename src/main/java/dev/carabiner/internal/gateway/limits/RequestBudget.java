package dev.carabiner.internal.gateway.limits;

import dev.carabiner.internal.base.timing.LogRate;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Bounds the memory of what all connections of a server have sent. Beyond the bound it evicts the
 * connection that has completed nothing for the longest time. Refusing the newest one instead would
 * let slow senders keep out a large renewal. Owned by the event loop of the server.
 */
public final class RequestBudget {
    private static final Logger LOG = System.getLogger(RequestBudget.class.getName());

    private final long limitBytes;
    private final LogRate warnings = LogRate.onceAMinute();
    private final SequencedMap<ReceivedBytes, Long> slowestFirst = new LinkedHashMap<>();
    private long usedBytes;
    /** The bytes of connections that were reset in this iteration. Netty frees them only after it. */
    private long closingBytes;

    public RequestBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Sets the bytes of a connection. It keeps its place, unless it had none. */
    void set(ReceivedBytes connection, long bytes) {
        Long before = bytes > 0 ? slowestFirst.put(connection, bytes) : slowestFirst.remove(connection);
        usedBytes += Math.max(bytes, 0) - (before == null ? 0 : before);
    }

    /** Whether evicted connections hold so much that reading must wait for the next iteration. */
    public boolean isOverdrawn() {
        return closingBytes > limitBytes / 4;
    }

    void enforce() {
        while (usedBytes > limitBytes) {
            ReceivedBytes slowest = slowestFirst.firstEntry().getKey();
            long bytes = slowestFirst.firstEntry().getValue();
            slowest.evict();
            if (!slowest.channel().isOpen()) {
                closingBytes += bytes;
                slowest.channel().eventLoop().execute(() -> closingBytes -= bytes);
            }
            set(slowest, 0);
            if (warnings.allows(System.nanoTime())) {
                LOG.log(
                        Level.WARNING,
                        "requests exceed their share of the heap, " + (limitBytes >> 20)
                                + " MiB: closing the slowest senders");
            }
        }
    }
}
