package dev.carabiner.internal.gateway.ws;

import java.util.EnumSet;
import java.util.Set;

/**
 * Slows a client down. While at least one reason is set, its socket is not read, so its messages
 * wait in the client's buffers and not in this member's. Owned by the event loop of its socket.
 */
final class ReadBackpressure {
    private final Runnable pause;
    private final Runnable resume;
    private final Set<Reason> reasons = EnumSet.noneOf(Reason.class);

    enum Reason {
        /** The client does not read its responses. */
        RESPONSES_UNREAD,
        /** The client does not read the pongs to its pings. */
        PONGS_UNREAD,
        /** The client has reached the limit of renewals and releases in flight. */
        IN_FLIGHT_FULL,
        /** The backlog of the socket has reached its limit. */
        BACKLOG_FULL,
        /** The client has sent an access token whose signing key is being fetched. */
        FETCHING_KEY,
        /** The client sends requests faster than its rate allows. */
        TOO_FAST
    }

    /**
     * @param pause stops reading
     * @param resume starts reading again; may call {@code hold} again at once
     */
    ReadBackpressure(Runnable pause, Runnable resume) {
        this.pause = pause;
        this.resume = resume;
    }

    boolean isHeld() {
        return !reasons.isEmpty();
    }

    boolean isHeldFor(Reason reason) {
        return reasons.contains(reason);
    }

    void hold(Reason reason) {
        boolean wasHeld = isHeld();
        reasons.add(reason);
        if (!wasHeld) {
            pause.run();
        }
    }

    /** Removes a reason, if it is set. */
    void release(Reason reason) {
        if (reasons.remove(reason) && !isHeld()) {
            resume.run();
        }
    }
}
