package dev.carabiner.client;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which call goes over the socket next, so that the client stays at most {@link #SIZE}
 * calls ahead of its member's reading. Pure; owned by the context of the link.
 *
 * <p>A member reads only a little ahead of {@code limits.rate}, and an older one not at all. Behind
 * thousands of waits, a renewal would come too late, and the member would seem silent. So the
 * backlog stays here, where renewals go first, and then releases and downgrades. Unlike the
 * ordering rule (see the page Architecture), this ignores which lease a call names; a cancel stays
 * behind its acquire.
 *
 * <p>A response shows that its call was read. A wait may get none for an hour, so a client whose
 * window is full sends a {@code ping} request, whose response confirms all earlier calls.
 */
final class SendWindow {
    /** A member with a rate of 1,000 reads this many calls in 200 ms. */
    static final int SIZE = 200;

    /** A member stops reading at 1,000 pending releases and cancels, and then misses renewals. */
    static final int RELEASE_LIMIT = 400;

    private final Set<Long> renewals = new LinkedHashSet<>();
    private final Set<Long> urgent = new LinkedHashSet<>();
    private final Set<Long> ordinary = new LinkedHashSet<>();
    // The calls that were sent and may be unread: those that the open ping will confirm, and the rest.
    private final Set<Long> beforePing = new HashSet<>();
    private final Set<Long> afterPing = new HashSet<>();
    private final Set<Long> unsentReleases = new HashSet<>();
    private final Set<Long> sentReleases = new HashSet<>();
    private boolean pinging;

    /** Adds a call to the backlog. */
    void add(long id, Request request) {
        if (request.renews()) {
            renewals.add(id);
            return;
        }
        (request.isUrgent() ? urgent : ordinary).add(id);
        if (request.isUrgent() || request.cancels()) {
            unsentReleases.add(id);
        }
    }

    /** Forgets a call that has ended. */
    void remove(long id) {
        renewals.remove(id);
        unsentReleases.remove(id);
        sentReleases.remove(id);
        urgent.remove(id);
        ordinary.remove(id);
        beforePing.remove(id);
        afterPing.remove(id);
    }

    /** Forgets everything, because the socket has ended. */
    void clear() {
        renewals.clear();
        unsentReleases.clear();
        sentReleases.clear();
        urgent.clear();
        ordinary.clear();
        beforePing.clear();
        afterPing.clear();
        pinging = false;
    }

    /** Whether this call has yet to go over the current socket. */
    boolean holdsBack(long id) {
        return renewals.contains(id) || urgent.contains(id) || ordinary.contains(id);
    }

    int backlog() {
        return renewals.size() + urgent.size() + ordinary.size();
    }

    boolean hasUrgent() {
        return backlog() > ordinary.size();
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
        Set<Long> from = front();
        Optional<Long> next = first(from)
                .filter(id -> !isFull() && (sentReleases.size() < RELEASE_LIMIT || !unsentReleases.contains(id)));
        next.ifPresent(id -> {
            from.remove(id);
            afterPing.add(id);
            if (unsentReleases.remove(id)) {
                sentReleases.add(id);
            }
        });
        return next;
    }

    /** Whether the caller must send a ping now, after its calls. Counts the ping as sent. */
    boolean takePing() {
        if (pinging || front().isEmpty() || !isFull()) {
            return false;
        }
        pinging = true;
        beforePing.addAll(afterPing);
        afterPing.clear();
        return true;
    }

    void onPingResponse() {
        pinging = false;
        beforePing.clear();
    }

    private Set<Long> front() {
        if (!renewals.isEmpty()) {
            return renewals;
        }
        return urgent.isEmpty() ? ordinary : urgent;
    }

    /** Each kind of call leaves room for the more urgent ones. */
    private boolean isFull() {
        int room = urgent.isEmpty() ? SIZE : 2 * SIZE;
        return beforePing.size() + afterPing.size() >= (renewals.isEmpty() ? room : 3 * SIZE);
    }
}
