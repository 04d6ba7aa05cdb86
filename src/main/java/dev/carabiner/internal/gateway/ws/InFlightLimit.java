package dev.carabiner.internal.gateway.ws;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.ws.ReadBackpressure.Reason;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.RenewalsAndReleases;

/**
 * Bounds the requests in flight on one socket. A wait for a lock or for an entity may be long, so
 * waits have their own limit, beyond which they are refused. All other requests complete within
 * seconds, so a client that sends too many is only slowed down. Owned by the event loop of its socket.
 */
final class InFlightLimit {
    /**
     * How many waits may be pending at once. A wait does not count as a request in flight, and does
     * not hold up later requests. The member also bounds the bytes of the waits of all its sockets.
     */
    static final int WAIT_LIMIT = 20_000;
    /**
     * The number of requests in flight at which further ones queue, until half have completed.
     * Renewals and releases have their own count, which pauses reading at this number.
     */
    static final int IN_FLIGHT_LIMIT = 1000;

    private final ReadBackpressure backpressure;
    private int waits;
    private int inFlight;
    private int renewalsAndReleases;
    private boolean full;

    InFlightLimit(ReadBackpressure backpressure) {
        this.backpressure = backpressure;
    }

    /**
     * Registers a request.
     *
     * @return the action to run once, after the response
     * @throws OperationFailure {@code too_many} for a wait over the limit
     */
    Runnable begin(Subprotocol.Request request) {
        if (RenewalsAndReleases.includes(request.op())) {
            return beginRenewalOrRelease();
        }
        return isWait(request) ? beginWait() : beginOrdinary();
    }

    /** Whether a request other than a renewal or release may begin. */
    boolean hasRoom() {
        return !full;
    }

    private static boolean isWait(Subprotocol.Request request) {
        return request.op().equals(Op.ENTITY_REQUEST.label())
                || (request.op().equals(Op.LOCK_ACQUIRE.label())
                        && request.args().getValue("wait") instanceof Number wait
                        && wait.doubleValue() > 0);
    }

    private Runnable beginWait() {
        if (waits >= WAIT_LIMIT) {
            throw LockFailures.saturated(
                    "waits: " + (waits + 1) + " (expected: at most " + WAIT_LIMIT + " on a socket)");
        }
        waits++;
        return () -> waits--;
    }

    private Runnable beginOrdinary() {
        inFlight++;
        full |= inFlight >= IN_FLIGHT_LIMIT;
        return () -> {
            inFlight--;
            full &= inFlight > IN_FLIGHT_LIMIT / 2;
        };
    }

    private Runnable beginRenewalOrRelease() {
        renewalsAndReleases++;
        if (renewalsAndReleases >= IN_FLIGHT_LIMIT) {
            backpressure.hold(Reason.IN_FLIGHT_FULL);
        }
        return () -> {
            renewalsAndReleases--;
            if (renewalsAndReleases <= IN_FLIGHT_LIMIT / 2) {
                backpressure.release(Reason.IN_FLIGHT_FULL);
            }
        };
    }
}
