package dev.carabiner.internal.gateway.ws;

import java.util.EnumSet;
import java.util.Set;

/**
 * Slows a peer down: while at least one reason holds, nothing is read from its socket, so its
 * messages wait in its own buffers and not in this member's. Owned by the event loop of its socket.
 */
final class ReadBackpressure {
    private final Runnable pause;
    private final Runnable resume;
    private final Set<Reason> reasons = EnumSet.noneOf(Reason.class);

    /** The reasons to stop reading. */
    enum Reason {
        /** The peer does not read its answers. */
        ANSWERS_UNREAD,
        /** The peer does not read the answers to its pings. */
        PONGS_UNREAD,
        /** The peer has so much upkeep in flight that the next requests must wait. */
        REQUESTS_UNDER_WAY,
        /** The socket has read as far ahead as it may. */
        BACKLOG_FULL,
        /** The peer has sent a token whose key is being fetched. */
        KEY_UNDER_WAY,
        /** The peer sends requests faster than its rate allows. */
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
