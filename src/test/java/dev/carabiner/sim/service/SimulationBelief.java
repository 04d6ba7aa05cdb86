package dev.carabiner.sim.service;

import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.sim.locks.Hold;
import dev.carabiner.sim.locks.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks until when a careful holder believes that it holds its lease. Each answer counts from the
 * sending of its request. A margin is taken off every duration that another clock has measured,
 * because clocks differ.
 */
final class SimulationBelief {
    private static final long MARGIN_NANOS = Duration.ofMillis(20).toNanos();

    private final SimulationClient client;

    // Owned by the simulation, which has one thread.
    private final List<Hold> holds = new ArrayList<>();
    private LeaseRequest request;
    private long deadlineNanos;

    SimulationBelief(SimulationClient client, LeaseRequest request) {
        this.client = client;
        this.request = request;
    }

    void granted(Outcome outcome, long ttlMillis, long sentNanos) {
        extend(outcome.token(), sentNanos + lessMargin(outcome.waitedMillis()), ttlMillis);
    }

    void renewed(Outcome outcome, long sentNanos) {
        extend(outcome.token(), sentNanos, outcome.ttlMillis());
    }

    private void extend(long token, long fromNanos, long ttlMillis) {
        long until = fromNanos + lessMargin(ttlMillis) - MARGIN_NANOS;
        boolean later = holds.isEmpty() || until - deadlineNanos > 0;
        if (later && until - client.context().nanoTime() > 0) {
            deadlineNanos = until;
            holds.add(client.history()
                    .hold(client.name(), request, token, client.context().trueNanos(until)));
        }
    }

    private static long lessMargin(long millis) {
        return millis * 1_000_000 / 100 * 99;
    }

    /** From now on the holder relies on no more than a reader's lease. */
    void downgrade() {
        request = Hold.shared(request);
        List<Hold> running = holds.stream()
                .filter(hold -> hold.untilNanos() > client.scheduler().nowNanos())
                .toList();
        for (Hold hold : running) {
            holds.add(client.history().hold(client.name(), request, hold.token, hold.untilNanos()));
            hold.endAt(client.scheduler().nowNanos());
        }
    }

    void stop() {
        holds.forEach(hold -> hold.endAt(client.scheduler().nowNanos()));
    }

    boolean isOver() {
        return holds.isEmpty() || client.context().nanoTime() - deadlineNanos >= 0;
    }
}
