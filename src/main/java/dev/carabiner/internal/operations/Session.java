package dev.carabiner.internal.operations;

import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.base.trace.RequestId;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/**
 * One caller's session at a member. May be used from any context; each answer comes on the context
 * of the call.
 */
public interface Session {
    /**
     * Carries out one operation.
     *
     * @return the result, or a failure that is always an
     *     {@link dev.carabiner.OperationFailure}; always completes within the operation's own
     *     bound (for a wait: its {@code wait} and 2 s more)
     */
    Future<JsonObject> call(String op, JsonObject args);

    /**
     * Carries out one operation, and logs all that concerns it under this request id, at this
     * member and at the owner of a lock. A session that only passes calls on to another one passes
     * the id on too.
     */
    default Future<JsonObject> call(RequestId request, String op, JsonObject args) {
        return call(op, args);
    }

    /**
     * What a client needs to know for its requests: the cluster, the bounds of times, and where the
     * other members are.
     *
     * @return the data of the event {@code welcome}, or a failure {@code unavailable} if this
     *     member has not joined yet
     */
    Future<JsonObject> welcome();

    /**
     * Continues the session with another credential, from the next call on. Call this only if
     * the credential is of the same subject and grants no less, because what the session
     * watches goes on.
     */
    void actAs(Caller caller);

    /**
     * Retires the session because this member is leaving. New calls are refused with
     * {@code unavailable}; calls under way are answered. Waits in a queue are let go at once and
     * fail with {@code unavailable}. They keep their places for some seconds, so that the caller
     * finds them again at another member by the same {@code leaseId}. Call {@link #close} with
     * {@link Close#BY_SERVER} afterwards.
     *
     * @return done when no call is under way any more, or after a second; never fails
     */
    Future<Void> retire();

    /**
     * Ends the session, and cancels its waits at once.
     *
     * @param cause who ended the session. If the client closed it, leases with
     *     {@code onClose: release} end too. If the server gave up a client that may still be
     *     working, they live on until their {@code ttl} ends
     */
    void close(Close cause);

    /** Who ended a session. */
    enum Close {
        BY_CLIENT,
        BY_SERVER
    }
}
