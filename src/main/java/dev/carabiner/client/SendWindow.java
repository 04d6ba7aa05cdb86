package dev.carabiner.client;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which call goes over the socket next, so that the client stays at most {@link #SIZE}
 * calls ahead of what its member has read. Pure; owned by the context of the link.
 *
 * <p>A member reads only so far ahead of {@code limits.rate}, and one of an older release not at all.
 * Behind thousands of waits, a renewal would come too late, and the member would seem silent. So the
 * backlog stays here, where renewals and releases can pass it.
 *
 * <p>A call has been read when it is answered. A wait may not be answered for an hour, so a client
 * whose window is full sends a {@code ping} request: its answer confirms all calls before it.
 */
final class SendWindow {
    /** A member with a rate of 1,000 reads this many calls in 200 ms. */
    static final int SIZE = 200;

    private final Set<Long> urgent = new LinkedHashSet<>();
    private final Set<Long> ordinary = new LinkedHashSet<>();
    // The calls that were sent and may be unread: those that the open ping will confirm, and the rest.
    private final Set<Long> beforePing = new HashSet<>();
    private final Set<Long> afterPing = new HashSet<>();
    private boolean pinging;

    /** Adds a call to the backlog. */
    void add(long id, Request request) {
        (request.isUrgent() ? urgent : ordinary).add(id);
    }

    /** Forgets a call that has ended. */
    void remove(long id) {
        urgent.remove(id);
        ordinary.remove(id);
        beforePing.remove(id);
        afterPing.remove(id);
    }

    /** Forgets everything, because the socket has ended. */
    void clear() {
        urgent.clear();
        ordinary.clear();
        beforePing.clear();
        afterPing.clear();
        pinging = false;
    }

    /** Whether this call has yet to go over the current socket. */
    boolean holdsBack(long id) {
        return urgent.contains(id) || ordinary.contains(id);
    }

    /** The oldest call in the backlog that is not urgent. */
    Optional<Long> oldest() {
        return first(ordinary);
    }

    private static Optional<Long> first(Set<Long> ids) {
        return ids.isEmpty() ? Optional.empty() : Optional.of(ids.iterator().next());
    }

    /** The call to send now, which counts as sent; empty if there is none, or the window is full. */
    Optional<Long> takeNext() {
        // Unread acquires leave room for what keeps a lease.
        if (beforePing.size() + afterPing.size() >= (urgent.isEmpty() ? SIZE : 2 * SIZE)) {
            return Optional.empty();
        }
        Set<Long> from = urgent.isEmpty() ? ordinary : urgent;
        Optional<Long> next = first(from);
        next.ifPresent(id -> {
            from.remove(id);
            afterPing.add(id);
        });
        return next;
    }

    /**
     * Whether the caller must send a ping now, after it has sent all that it may. Counts it as
     * sent.
     */
    boolean takePing() {
        if (pinging || (urgent.isEmpty() && ordinary.isEmpty())) {
            return false;
        }
        pinging = true;
        beforePing.addAll(afterPing);
        afterPing.clear();
        return true;
    }

    /** Records the answer to the ping. */
    void pingAnswered() {
        pinging = false;
        beforePing.clear();
    }
}
