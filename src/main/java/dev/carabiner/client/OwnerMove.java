package dev.carabiner.client;

import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Moves a link to the member that owns the locks. It first waits for the calls in flight, so
 * that none is sent twice. Owned by the context of the link.
 */
final class OwnerMove {
    private final Ticker ticker;
    private final Timers timers;
    private final Connection connection;
    private final Calls calls;
    private final Runnable sendBacklog;
    private final OwnerPreference preference;

    private Optional<OwnerSearch> search = Optional.empty();
    private Optional<Timers.Timer> drainTimer = Optional.empty();
    private volatile BooleanSupplier allowed = () -> true;

    OwnerMove(LinkLoop loop, Connection connection, Calls calls, Runnable sendBacklog) {
        this.ticker = loop.ticker();
        this.timers = loop.timers();
        this.connection = connection;
        this.calls = calls;
        this.sendBacklog = sendBacklog;
        this.preference = new OwnerPreference(ticker.nanoTime());
    }

    /** May be called from any thread. */
    void onlyIf(BooleanSupplier condition) {
        allowed = condition;
    }

    /** Counts a new call, and searches for the owner if that is worthwhile. */
    void admitted(Request request) {
        long now = ticker.nanoTime();
        if (preference.searchesAfter(request, connection.roundTrip(now), now) && allowed.getAsBoolean()) {
            endSearch();
            search = connection.searchOwner(this::beginDrain);
        }
    }

    /** While the link drains, only urgent calls are sent. */
    boolean holdsBackNextCall() {
        return drainTimer.isPresent() && !calls.isNextUrgent();
    }

    void moveIfDrained() {
        if (drainTimer.isPresent() && !calls.anyInFlight()) {
            endDrain();
        }
    }

    void tick(long nowNanos) {
        search.ifPresent(running -> running.tick(nowNanos));
    }

    void endSearch() {
        search.ifPresent(OwnerSearch::close);
        search = Optional.empty();
    }

    private void beginDrain() {
        Duration timeout = OwnerPreference.drainTimeout(connection.roundTrip(ticker.nanoTime()));
        if (drainTimer.isEmpty() && calls.areFewAndNewerThan(ticker.nanoTime() - timeout.toNanos())) {
            drainTimer = Optional.of(timers.after(timeout, () -> {
                endDrain();
                sendBacklog.run();
            }));
        } else {
            endDrain();
        }
        sendBacklog.run();
    }

    private void endDrain() {
        drainTimer.ifPresent(Timers.Timer::cancel);
        drainTimer = Optional.empty();
        if (allowed.getAsBoolean() && !calls.anyInFlight()) {
            search.ifPresent(found -> found.take(connection::moveTo));
        } else {
            endSearch();
        }
    }
}
