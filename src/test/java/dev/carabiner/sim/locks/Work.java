package dev.carabiner.sim.locks;

import static dev.carabiner.sim.locks.HolderLife.NEVER;

import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import java.util.List;
import java.util.stream.Stream;

/** What an application did under one lease. Times are true times, in nanoseconds. */
public final class Work {
    /** How much earlier a holder stops than the service: a margin of 20 ms, and rounding. */
    private static final long MARGIN_NANOS = 23_000_000;

    /** What a holder takes off a time that another clock has measured. */
    static final double ALLOWED_DRIFT = 0.01;

    final Demand demand;
    final Call grant;
    final long beganNanos;

    // Owned by the simulation, which has one thread.
    /** When its listener of {@code lost()} ran. */
    public long toldNanos = NEVER;

    /** When the {@code start()} of a singleton's instance ended. */
    public long startedNanos = NEVER;

    public long endedNanos = NEVER;

    /** When it stopped writing, and asked for a downgrade. */
    public long downgradedNanos = NEVER;

    Work(Demand demand, Call grant, long beganNanos) {
        this.demand = demand;
        this.grant = grant;
        this.beganNanos = beganNanos;
    }

    LeaseKey key() {
        return grant.key;
    }

    LeaseRequest request() {
        return grant.request.orElseThrow();
    }

    long token() {
        return grant.outcome.orElseThrow().token();
    }

    /** What the work relies on in a span: a writer's lease until its downgrade, then a reader's. */
    List<Hold> holds(long fromNanos, long untilNanos) {
        return List.of(
                new Hold(demand.toString(), request(), token(), fromNanos, Math.min(untilNanos, downgradedNanos)),
                new Hold(
                        demand.toString(),
                        Hold.shared(request()),
                        token(),
                        Math.max(fromNanos, downgradedNanos),
                        untilNanos));
    }

    /** Until when the work ran without having been told. */
    long unawareUntilNanos() {
        return Math.min(toldNanos, endedNanos);
    }

    /**
     * The end of the last term that the holder had heard of by then.
     *
     * @param stretch how long a second of the term lasts
     */
    long termEndNanos(long heardByNanos, double stretch) {
        return Stream.concat(Stream.of(grant), renewalsHeardBy(heardByNanos))
                .mapToLong(call -> {
                    long millis = call.outcome.orElseThrow().waitedMillis()
                            + request().ttlMillis();
                    return call.sentNanos + (long) (millis * 1e6 * stretch);
                })
                .max()
                .orElseThrow();
    }

    private Stream<Call> renewalsHeardBy(long nanos) {
        return demand.calls(key(), Call.Kind.RENEW)
                .filter(call -> call.heard(Outcome.OK) && call.receivedNanos.orElseThrow() <= nanos);
    }

    /** Whether a holder may have counted the lease as expired by then, having heard of no later term. */
    boolean mayHaveExpired(long nanos, double drift) {
        // A holder that resumes after a pause may look at its clock before it reads its answers.
        long heardBy = renewalsHeardBy(nanos)
                .mapToLong(call -> call.receivedNanos.orElseThrow())
                .filter(heard -> demand.life().reacted(heard) < nanos)
                .max()
                .orElse(0);
        return termEndNanos(heardBy, (1 - ALLOWED_DRIFT) * (1 - drift / 2)) - MARGIN_NANOS <= nanos;
    }

    /** The same, at any time until then. An answer that comes after the expiry revives nothing. */
    boolean mayEverHaveExpired(long nanos, double drift) {
        return mayHaveExpired(nanos, drift)
                || renewalsHeardBy(nanos).anyMatch(call -> mayHaveExpired(call.receivedNanos.orElseThrow(), drift));
    }

    @Override
    public String toString() {
        return "the work of " + demand + " under " + key() + " from " + time(beganNanos) + " until " + time(endedNanos)
                + " (told: " + time(toldNanos) + ")";
    }

    private static String time(long nanos) {
        return nanos == NEVER ? "never" : LockHistory.seconds(nanos);
    }
}
