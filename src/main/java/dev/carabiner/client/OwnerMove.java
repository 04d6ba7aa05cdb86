package dev.carabiner.client;

import dev.carabiner.internal.ports.Ticker;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Moves a link to the member that owns the locks. It first waits for the calls in flight, so
 * that none is sent twice. Owned by the context of the link.
 */
final class OwnerMove {
    private final Vertx vertx;
    private final Ticker ticker;
    private final Calls calls;
    private final Runnable sendBacklog;
    private final OwnerPreference preference;

    private Optional<Drain> drain = Optional.empty();
    private volatile BooleanSupplier allowed = () -> true;

    private record Drain(Connection connection, long timer) {}

    OwnerMove(Vertx vertx, Ticker ticker, Calls calls, Runnable sendBacklog) {
        this.vertx = vertx;
        this.ticker = ticker;
        this.calls = calls;
        this.sendBacklog = sendBacklog;
        this.preference = new OwnerPreference(ticker.nanoTime());
    }

    /** May be called from any thread. */
    void onlyIf(BooleanSupplier condition) {
        allowed = condition;
    }

    /** Counts a new call, and searches for the owner if that is worthwhile. */
    void admitted(Request request, Connection connection) {
        long now = ticker.nanoTime();
        if (preference.searchesAfter(request, connection.roundTrip(now), now) && allowed.getAsBoolean()) {
            connection.searchOwner(() -> beginDrain(connection));
        }
    }

    /** While the link drains, only urgent calls are sent. */
    boolean holdsBackNextCall() {
        return drain.isPresent() && !calls.isNextUrgent();
    }

    void moveIfDrained() {
        if (drain.isPresent() && !calls.anyInFlight()) {
            endDrain(drain.get().connection());
        }
    }

    private void beginDrain(Connection connection) {
        Duration timeout = OwnerPreference.drainTimeout(connection.roundTrip(ticker.nanoTime()));
        if (drain.isEmpty() && calls.areFewAndNewerThan(ticker.nanoTime() - timeout.toNanos())) {
            long timer = vertx.setTimer(timeout.toMillis(), late -> {
                endDrain(connection);
                sendBacklog.run();
            });
            drain = Optional.of(new Drain(connection, timer));
        } else {
            endDrain(connection);
        }
        sendBacklog.run();
    }

    private void endDrain(Connection connection) {
        drain.map(Drain::timer).ifPresent(vertx::cancelTimer);
        drain = Optional.empty();
        if (allowed.getAsBoolean() && !calls.anyInFlight()) {
            connection.moveToOwner();
        } else {
            connection.endSearch();
        }
    }
}
