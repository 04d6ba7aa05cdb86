package dev.carabiner.internal.gateway.limits;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.vertx.Channels;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Bounds the number of open connections. A few connections beyond the bound are accepted only to
 * respond that there are too many; any further ones are closed without a response.
 *
 * <p>A connection without a request in progress is closed after {@value #IDLE_TIMEOUT_SECONDS} s. A
 * new connection is closed if its first request has not arrived with all its headers after
 * {@value #FIRST_REQUEST_TIMEOUT_SECONDS} s. So peers that send nothing, or one byte at a time,
 * cannot use up the bound for good.
 */
public final class ConnectionLimiter {
    private static final long IDLE_TIMEOUT_SECONDS = 75;
    private static final long FIRST_REQUEST_TIMEOUT_SECONDS = 20;
    private static final long LAST_REQUEST_TIMEOUT_SECONDS = 1;
    /** How many connections beyond the bound get a response. */
    public static final int REFUSAL_LIMIT = 64;

    /** How long a closing connection may take to deliver its last responses. */
    private static final long CLOSE_TIMEOUT_SECONDS = 5;

    private final int bound;
    private final Consumer<HttpConnection> cut;

    // Owned by the event loop of the gateways.
    private final Map<HttpConnection, Use> open = new HashMap<>();
    private final Promise<Void> empty = Promise.promise();
    private boolean closing;

    /** The size of the table. Written by that event loop only. */
    private volatile int count;

    private static final class Use {
        private final boolean refused;
        private boolean upgraded;
        private boolean asked;
        private boolean last;
        private OptionalLong closingSinceNanos = OptionalLong.empty();
        private int inFlight;
        private long idleSinceNanos;

        private Use(boolean refused, long nowNanos) {
            this.refused = refused;
            this.idleSinceNanos = nowNanos;
        }

        private boolean hasLingeredAt(long nowNanos) {
            return closingSinceNanos.isPresent()
                    && nowNanos - closingSinceNanos.getAsLong() > TimeUnit.SECONDS.toNanos(CLOSE_TIMEOUT_SECONDS);
        }

        private boolean isIdleAt(long nowNanos) {
            // Wait a moment after the last request: closing while its body still arrives would lose
            // the response.
            long timeout = TimeUnit.SECONDS.toNanos(
                    last ? LAST_REQUEST_TIMEOUT_SECONDS : asked ? IDLE_TIMEOUT_SECONDS : FIRST_REQUEST_TIMEOUT_SECONDS);
            return !upgraded && inFlight == 0 && nowNanos - idleSinceNanos > timeout;
        }
    }

    public ConnectionLimiter(int bound) {
        this(bound, ConnectionLimiter::cut);
    }

    /** @param cut ends a connection at once */
    ConnectionLimiter(int bound, Consumer<HttpConnection> cut) {
        this.bound = bound;
        this.cut = cut;
    }

    /** Registers a new connection, or closes it at once. */
    public void opened(HttpConnection connection, long nowNanos) {
        if (closing || open.size() >= bound + REFUSAL_LIMIT) {
            connection.close().onFailure(gone -> {});
            return;
        }
        open.put(connection, new Use(open.size() >= bound, nowNanos));
        count = open.size();
        connection.closeHandler(closed -> closed(connection));
    }

    /** The number of open connections. May be called from any context. */
    public int open() {
        return count;
    }

    /**
     * Removes a connection. Call this for a WebSocket too: after the upgrade its connection no
     * longer reports its own end. Safe to repeat.
     */
    public void closed(HttpConnection connection) {
        open.remove(connection);
        count = open.size();
        noteEmpty();
    }

    /**
     * Notes that a request begins. Returns false if the request must be ignored, because its
     * connection has closed or is about to.
     *
     * @throws OperationFailure {@code unavailable} on a connection over the bound
     */
    public boolean begin(HttpConnection connection) {
        Use use = open.get(connection);
        // While it closes a connection, Vert.x delivers all pipelined requests that it has read in
        // one iteration. It stops at the first one that gets no response.
        if (use == null || use.last || use.closingSinceNanos.isPresent()) {
            return false;
        }
        use.inFlight++;
        use.asked = true;
        if (use.refused) {
            throw new OperationFailure(
                    ErrorCode.UNAVAILABLE, "connections: too many (expected: at most " + bound + " at once)");
        }
        return true;
    }

    /**
     * Marks the request that has just begun as the last on its connection; anything after it
     * is ignored.
     */
    public void last(HttpConnection connection) {
        Use use = open.get(connection);
        if (use != null) {
            use.last = true;
        }
    }

    /** Notes that a request has been answered. */
    public void end(HttpConnection connection, long nowNanos) {
        Use use = open.get(connection);
        if (use != null) {
            use.inFlight--;
            use.idleSinceNanos = nowNanos;
            if (use.refused) {
                close(connection, use, nowNanos);
            }
        }
    }

    /** Notes that a request has become a WebSocket, which has an idle check of its own. */
    public void upgraded(HttpConnection connection) {
        Use use = open.get(connection);
        if (use != null) {
            use.upgraded = true;
        }
    }

    /**
     * Closes connections that have been idle for too long, and cuts those that are slow to close.
     */
    public void sweep(long nowNanos) {
        List<HttpConnection> due = new ArrayList<>(); // Closing a connection may remove it from the map at once.
        open.forEach((connection, use) -> {
            if (use.closingSinceNanos.isPresent() || use.isIdleAt(nowNanos)) {
                due.add(connection);
            }
        });
        for (HttpConnection connection : due) {
            Use use = open.get(connection);
            if (use != null && use.hasLingeredAt(nowNanos)) {
                cut.accept(connection);
            } else if (use != null) {
                close(connection, use, nowNanos);
            }
        }
    }

    /**
     * Closes every connection except WebSockets, which their own gateway closes. Completes when no
     * connection is left. Call {@link #sweep} until then: it cuts connections whose peers do not
     * read, and closing the server would not wait for them.
     */
    public Future<Void> closeAll(long nowNanos) {
        List.copyOf(open.entrySet()).forEach(entry -> {
            if (!entry.getValue().upgraded) {
                close(entry.getKey(), entry.getValue(), nowNanos);
            }
        });
        closing = true;
        noteEmpty();
        return empty.future();
    }

    private void noteEmpty() {
        if (closing && open.isEmpty()) {
            empty.tryComplete();
        }
    }

    private static void close(HttpConnection connection, Use use, long nowNanos) {
        if (use.closingSinceNanos.isEmpty()) {
            use.closingSinceNanos = OptionalLong.of(nowNanos);
            connection.close().onFailure(gone -> {});
        }
    }

    /**
     * Closes the channel directly. A regular close waits until everything written has been sent,
     * which takes forever if the peer does not read.
     */
    private static void cut(HttpConnection connection) {
        Channels.of(connection).close().addListener(closed -> {});
    }
}
