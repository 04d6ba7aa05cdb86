package dev.carabiner.internal.operations;

import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.base.trace.RequestId;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/**
 * One caller's session at a member. May be used from any context; each response arrives on the
 * context of its request.
 */
public interface Session {
    /**
     * Carries out one operation.
     *
     * @return the result, or a failure that is always an {@link dev.carabiner.OperationFailure};
     *     always completes within the operation's own timeout (for a wait: its {@code wait} and 2 s
     *     more)
     */
    Future<JsonObject> call(String op, JsonObject args);

    /**
     * Carries out one operation under a request id, which appears in the logs of this member and of
     * the lock's owner. A session that wraps another one must pass the id on.
     */
    default Future<JsonObject> call(RequestId request, String op, JsonObject args) {
        return call(op, args);
    }

    /**
     * Returns what a client needs for its requests: the name and id of the cluster, the bounds
     * of durations, and the addresses of the other members.
     *
     * @return the data of the event {@code welcome}, or a failure {@code unavailable} if this
     *     member has not joined yet
     */
    Future<JsonObject> welcome();

    /**
     * Whether the cluster's id has changed since this session opened. Results may then come from
     * other registers than the caller believes, so a socket must close instead of sending them.
     */
    default boolean isOutdated() {
        return false;
    }

    /**
     * Continues the session with another credential, from the next request on. The credential must
     * have the same subject and at least the same scopes, because the session's watches continue.
     */
    void actAs(Caller caller);

    /**
     * Retires the session because this member is leaving. New requests are refused with
     * {@code unavailable}, and those in flight get their responses. Queued waits fail with
     * {@code unavailable} at once. They keep their places for some seconds, so that the caller can
     * resume them at another member with the same {@code leaseId}. Call {@link #close} with
     * {@link Close#BY_SERVER} afterwards.
     *
     * @return completes when no request is in flight, or after a second; never fails
     */
    Future<Void> retire();

    /**
     * Ends the session, and cancels its waits at once.
     *
     * @param cause who ended the session. If the client closed it, leases with
     *     {@code onClose: release} end too. If the server closed it, the client may still be
     *     working, so they last until they expire
     */
    void close(Close cause);

    /** Who ended a session. */
    enum Close {
        BY_CLIENT,
        BY_SERVER
    }
}
