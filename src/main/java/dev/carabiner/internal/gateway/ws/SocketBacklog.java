package dev.carabiner.internal.gateway.ws;

import dev.carabiner.internal.gateway.ws.QueuedMessage.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The messages that one socket has read ahead, in two queues: urgent and ordinary. It follows the
 * ordering rule (see the page Architecture): an urgent message takes the earlier messages of its
 * leases with it into the urgent queue. Owned by the event loop of its socket.
 */
final class SocketBacklog {
    /** Room for about as many plain waits as a socket may have in flight. */
    static final long BYTES_LIMIT = 16 << 20;
    /** The bytes that a socket may queue even if other sockets have spent the member's budget. */
    private static final long GUARANTEED_BYTES = 4 << 10;
    /** How many messages may queue that are not acquires, renewals or releases. */
    private static final int OTHERS_LIMIT = 1_000;
    /**
     * The number of queued messages, waits aside, at which pings get no early response. An early
     * response would only make the client send more.
     */
    private static final int EARLY_PING_LIMIT = 100;
    /** How long any message may queue before {@link #sweep} refuses or promotes it. */
    private static final long SWEEP_DELAY_MILLIS = 1_000;

    private static final int SWEEP_LIMIT = 5_000;
    /** Bounds the promotion of expired waits: many at once would delay the urgent renewals. */
    private static final int PROMOTED_WAIT_LIMIT = 20;

    private final BacklogBudget budget;
    private final IndexedQueue urgent = new IndexedQueue();
    private final IndexedQueue ordinary = new IndexedQueue();
    private final Set<QueuedMessage> pings = new LinkedHashSet<>();
    private long bytes;
    private long waitBytes;
    private int waits;
    private int others;

    SocketBacklog(BacklogBudget budget) {
        this.budget = budget;
    }

    boolean isEmpty() {
        return bytes == 0;
    }

    /** Whether further waits must be refused. */
    boolean isFull() {
        return bytes >= BYTES_LIMIT || (bytes >= GUARANTEED_BYTES && budget.isSpent());
    }

    /** Whether a message of any kind must be refused, if it would have to queue. */
    boolean hasNoRoomFor(String text) {
        return text.length() > GUARANTEED_BYTES && budget.isOverdrawn();
    }

    /** Whether reading must pause. Waits alone never cause that. */
    boolean mustPauseReading() {
        return others >= OTHERS_LIMIT || (bytes - waitBytes >= GUARANTEED_BYTES && isFull());
    }

    /** Whether a queued message names this lease. */
    boolean containsLease(String lease) {
        return urgent.byLease.containsKey(lease) || ordinary.byLease.containsKey(lease);
    }

    /** Whether an acquire of this lease is in the ordinary queue. */
    boolean hasOrdinaryAcquire(String lease) {
        return ordinary.of(lease).stream().anyMatch(QueuedMessage::isAcquire);
    }

    /** Appends a message to the ordinary queue. The message must name at most one lease. */
    void add(QueuedMessage message) {
        ordinary.add(message);
        count(message, 1);
        if (message.kind == Kind.PING) {
            pings.add(message);
        }
    }

    /** Promotes the earlier messages of the same leases, then appends to the urgent queue. */
    void addUrgent(QueuedMessage message) {
        for (String lease : message.leases) {
            List.copyOf(ordinary.of(lease)).forEach(this::promote);
        }
        urgent.add(message);
        count(message, 1);
    }

    /** Returns the next message to admit. The backlog must not be empty. */
    QueuedMessage first() {
        return (urgent.messages.isEmpty() ? ordinary : urgent)
                .messages
                .iterator()
                .next();
    }

    /** Removes a message, if it is still queued. */
    void remove(QueuedMessage message) {
        if (urgent.remove(message) || ordinary.remove(message)) {
            pings.remove(message);
            count(message, -1);
        }
    }

    List<QueuedMessage> takeAcquires(String lease) {
        List<QueuedMessage> acquires = Stream.concat(urgent.of(lease).stream(), ordinary.of(lease).stream())
                .filter(QueuedMessage::isAcquire)
                .toList();
        acquires.forEach(this::remove);
        return acquires;
    }

    /**
     * Removes the oldest ping, if it may get its response ahead of the queue. A Java client may
     * delay even its renewals until a ping confirms that the member has read its waits.
     */
    Optional<QueuedMessage> takeEarlyPing() {
        boolean few = urgent.messages.size() + ordinary.messages.size() - waits < EARLY_PING_LIMIT;
        Optional<QueuedMessage> ping = few ? pings.stream().findFirst() : Optional.empty();
        ping.ifPresent(this::remove);
        return ping;
    }

    /**
     * Removes and returns the acquires that have queued too long. Other messages than waits are
     * promoted past the waits after a second, because clients abandon a member whose response is
     * overdue. A wait whose time has run out is promoted like a try if the urgent queue is short, and
     * removed otherwise. An acquire that would pass another for the same lock is removed too.
     */
    List<QueuedMessage> sweep(long nowNanos) {
        if (waits == 0) {
            return List.of();
        }
        List<QueuedMessage> overdue = new ArrayList<>();
        Set<String> locksWithQueuedAcquire = new HashSet<>();
        for (QueuedMessage message : List.copyOf(ordinary.messages)) {
            long queued = message.queuedMillis(nowNanos);
            if (queued < SWEEP_DELAY_MILLIS || overdue.size() == SWEEP_LIMIT) {
                continue;
            }
            boolean isWait = message.kind == Kind.WAIT;
            boolean isDue = !isWait || queued >= message.waitMillis;
            boolean wouldOvertake = message.isAcquire() && locksWithQueuedAcquire.contains(message.lock);
            if (isDue && (wouldOvertake || (isWait && !mayPromoteWait(message)))) {
                remove(message);
                overdue.add(message);
            } else if (isDue && ordinary.isFirstForItsLeases(message)) {
                promote(message);
            } else if (message.isAcquire()) {
                locksWithQueuedAcquire.add(message.lock);
            }
        }
        return List.copyOf(overdue);
    }

    private boolean mayPromoteWait(QueuedMessage wait) {
        return urgent.messages.size() < PROMOTED_WAIT_LIMIT && ordinary.isFirstForItsLeases(wait);
    }

    /** Drops all messages, and gives their bytes back to the member. */
    void clear() {
        all().forEach(this::remove);
    }

    private List<QueuedMessage> all() {
        List<QueuedMessage> all = new ArrayList<>(urgent.messages);
        all.addAll(ordinary.messages);
        return all;
    }

    private void promote(QueuedMessage message) {
        if (ordinary.remove(message)) {
            urgent.add(message);
        }
    }

    private void count(QueuedMessage message, int sign) {
        bytes += sign * message.bytes;
        budget.add(sign * message.bytes);
        if (message.kind == Kind.WAIT) {
            waits += sign;
            waitBytes += sign * message.bytes;
        } else if (message.kind == Kind.PING || message.kind == Kind.OTHER) {
            others += sign;
        }
    }

    /** One queue, with an index by lease. */
    private static final class IndexedQueue {
        private Set<QueuedMessage> messages = new LinkedHashSet<>();
        private Map<String, Set<QueuedMessage>> byLease = new HashMap<>();

        Set<QueuedMessage> of(String lease) {
            return byLease.getOrDefault(lease, Set.of());
        }

        boolean isFirstForItsLeases(QueuedMessage message) {
            return messages.contains(message)
                    && message.leases.stream()
                            .allMatch(lease -> of(lease).iterator().next().equals(message));
        }

        void add(QueuedMessage message) {
            messages.add(message);
            for (String lease : message.leases) {
                byLease.computeIfAbsent(lease, first -> new LinkedHashSet<>(2)).add(message);
            }
        }

        boolean remove(QueuedMessage message) {
            if (!messages.remove(message)) {
                return false;
            }
            for (String lease : message.leases) {
                Set<QueuedMessage> same = byLease.get(lease);
                if (same != null && same.remove(message) && same.isEmpty()) {
                    byLease.remove(lease);
                }
            }
            if (messages.isEmpty()) { // Hash tables never shrink.
                messages = new LinkedHashSet<>();
                byLease = new HashMap<>();
            }
            return true;
        }
    }
}
