package dev.carabiner.internal.gateway.ws;

import dev.carabiner.internal.base.timing.LogRate;
import dev.carabiner.internal.protocol.LockEvents;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Passes events to the event loops of their sockets, and bounds how many are on their way. One
 * change makes an event for each watcher, so those loops can fall behind without end. Events are
 * hints, and those beyond the bound are dropped, except the loss of a lease. Thread-safe.
 */
public final class EventDispatcher {
    private static final Logger LOG = System.getLogger(EventDispatcher.class.getName());

    /** An estimate of the JSON tree of an event, with its task. */
    private static final int EVENT_BYTES = 512;

    private final long limit;
    private final AtomicLong waiting = new AtomicLong();
    private final LogRate warnings = LogRate.onceAMinute();

    /** Returns a dispatcher that may use a sixteenth of the heap. */
    public static EventDispatcher ofHeap() {
        return new EventDispatcher(Runtime.getRuntime().maxMemory() / 16 / EVENT_BYTES);
    }

    EventDispatcher(long limit) {
        this.limit = limit;
    }

    /** Runs {@code send} on the context, unless the event is dropped. */
    void pass(Context context, String event, Runnable send) {
        if (waiting.get() >= limit && !event.equals(LockEvents.LOST)) {
            if (warnings.allows(System.nanoTime())) {
                LOG.log(Level.WARNING, "dropping events for watchers: " + limit + " are waiting for the gateways");
            }
            return;
        }
        waiting.incrementAndGet();
        Runnable arrive = () -> {
            waiting.decrementAndGet();
            send.run();
        };
        Contexts.run(context, arrive, waiting::decrementAndGet);
    }
}
