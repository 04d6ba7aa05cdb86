package dev.carabiner.client;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which call goes over the socket next, so that the client stays at most {@link #SIZE}
 * calls ahead of its member's reading. Pure; owned by the context of the link.
 *
 * <p>A member reads only a little ahead of {@code limits.rate}. Behind thousands of waits, a
 * renewal would come too late, and the member would seem silent. So the backlog stays here, and
 * follows the ordering rule (see the page Architecture). A renewal, or a call with a token, takes
 * the earlier calls for its lease along. Any other waits behind them.
 *
 * <p>A response shows that its call was read. A wait may get none for an hour, so a client whose
 * window is full sends a {@code ping} request, whose response confirms all earlier calls.
 */
final class SendWindow {
    /** A member with a rate of 1,000 reads this many calls in 200 ms. */
    static final int SIZE = 200;

    /** A member stops reading at 1,000 pending releases and cancels, and then misses renewals. */
    static final int RELEASE_LIMIT = 480;

    // The priorities of calls, the highest first. Each is an index into the queues.
    private static final int RENEWAL = 0;
    private static final int RELEASE = 1;
    private static final int CANCEL = 2;
    private static final int ORDINARY = 3;

    private final List<Set<Long>> queues =
            Stream.<Set<Long>>generate(LinkedHashSet::new).limit(ORDINARY + 1).toList();
    private final Map<Long, Unsent> unsent = new HashMap<>();
    /**
     * The unsent calls of each lease, in order. Renewals are left out, because nothing passes them.
     */
    private final Map<String, NavigableSet<Long>> unsentByLease = new HashMap<>();
    // The calls that were sent and may be unread: those that the open ping will confirm, and the
    // rest.
    private final Set<Long> beforePing = new HashSet<>();
    private final Set<Long> afterPing = new HashSet<>();
    private final Set<Long> sentReleases = new HashSet<>();
    private boolean pinging;

    /** @param leases those under which it is in the index */
    private record Unsent(List<String> leases, boolean releases) {}

    /** Adds a call to the backlog. */
    void add(long id, Request request) {
        int own = request.renews() ? RENEWAL : request.isUrgent() ? RELEASE : request.cancels() ? CANCEL : ORDINARY;
        List<String> leases = own == RENEWAL && unsentByLease.isEmpty() ? List.of() : request.leases();
        int priority = own;
        for (String lease : leases) {
            NavigableSet<Long> earlier = unsentByLease.get(lease);
            if (earlier != null && (own == RENEWAL || request.hasToken())) {
                promote(earlier, own); // The lease exists, and must not wait for an acquire.
            } else if (earlier != null) {
                priority = Math.max(priority, priorityOf(earlier.last()));
            }
        }
        queues.get(priority).add(id);
        Unsent call = new Unsent(own == RENEWAL ? List.of() : leases, own == RELEASE || own == CANCEL);
        unsent.put(id, call);
        call.leases()
                .forEach(lease -> unsentByLease
                        .computeIfAbsent(lease, first -> new TreeSet<>())
                        .add(id));
    }

    /** Forgets a call that has ended. */
    void remove(long id) {
        dequeue(id);
        sentReleases.remove(id);
        beforePing.remove(id);
        afterPing.remove(id);
    }

    /** Forgets everything, because the socket has ended. */
    void clear() {
        queues.forEach(Set::clear);
        unsent.clear();
        unsentByLease.clear();
        sentReleases.clear();
        beforePing.clear();
        afterPing.clear();
        pinging = false;
    }

    /** Whether this call has yet to go over the current socket. */
    boolean holdsBack(long id) {
        return unsent.containsKey(id);
    }

    int backlog() {
        return unsent.size();
    }

    boolean hasUrgent() {
        return front() <= RELEASE;
    }

    /** The oldest call in the backlog that has no priority. */
    Optional<Long> oldest() {
        return first(ORDINARY);
    }

    /**
     * The call to send now, which counts as sent; empty if there is none, or the window is full.
     */
    Optional<Long> takeNext() {
        int priority = front();
        // A release that a renewal has taken along must not hold up the renewals.
        boolean mayRelease = priority == RENEWAL || sentReleases.size() < RELEASE_LIMIT;
        Optional<Long> next = first(priority).filter(id -> !isFull() && (mayRelease || !releases(id)));
        next.ifPresent(id -> {
            if (releases(id)) {
                sentReleases.add(id);
            }
            dequeue(id);
            afterPing.add(id);
        });
        return next;
    }

    /** Whether the caller must send a ping now, after its calls. Counts the ping as sent. */
    boolean takePing() {
        if (pinging || unsent.isEmpty() || !isFull()) {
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

    /** No call of a lease outranks an earlier one, so those to promote are the last ones. */
    private void promote(NavigableSet<Long> ofLease, int priority) {
        ofLease.descendingSet().stream()
                .takeWhile(id -> priorityOf(id) > priority)
                .sorted()
                .forEachOrdered(id -> {
                    queues.get(priorityOf(id)).remove(id);
                    queues.get(priority).add(id);
                });
    }

    private void dequeue(long id) {
        Unsent call = unsent.remove(id);
        if (call != null) {
            queues.get(priorityOf(id)).remove(id);
            call.leases()
                    .forEach(lease -> unsentByLease.computeIfPresent(
                            lease, (same, ids) -> ids.remove(id) && ids.isEmpty() ? null : ids));
        }
    }

    private boolean releases(long id) {
        return Objects.requireNonNull(unsent.get(id)).releases();
    }

    private Optional<Long> first(int priority) {
        Set<Long> ids = queues.get(priority);
        return ids.isEmpty() ? Optional.empty() : Optional.of(ids.iterator().next());
    }

    private int priorityOf(long id) {
        return firstQueue(queue -> queue.contains(id));
    }

    private int front() {
        return firstQueue(queue -> !queue.isEmpty());
    }

    private int firstQueue(Predicate<Set<Long>> condition) {
        int priority = RENEWAL;
        while (priority < ORDINARY && !condition.test(queues.get(priority))) {
            priority++;
        }
        return priority;
    }

    /** Renewals have the most room, and releases have more than the rest. */
    private boolean isFull() {
        int room = front() == RENEWAL ? 3 * SIZE : front() == RELEASE ? 2 * SIZE : SIZE;
        return beforePing.size() + afterPing.size() >= room;
    }
}
