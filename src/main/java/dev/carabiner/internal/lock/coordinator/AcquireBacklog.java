package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.values.LockName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps new acquires at the member where they arrived, until the {@link Window} has room for them.
 * It admits connections round-robin. The acquires of one lock keep their order of arrival, because
 * only the first of each lock is in the queue of its connection.
 *
 * <p>With many busy connections, a round takes long. So there are spare slots beside the window,
 * for quiet connections: those with few acquires outside the window.
 */
final class AcquireBacklog {
    private final Ticker ticker;
    private final Timers timers;
    private final Window window;
    private final LockRouter router;
    private final int spareSlots;
    private final Consumer<PendingAcquire> onAdmitted;

    // Owned by the coordination context.
    private final Map<LockName, Node> lastOfLock = new HashMap<>();

    /** For each shard, the queues of the connections. */
    private final List<RoundRobin<Node>> queues = new ArrayList<>();

    /** For each connection, the number of its acquires in the backlog and in spare slots. */
    private final Map<Object, Integer> outsideWindow = new HashMap<>();

    private final Set<Node> awaitingSpareSlot = new LinkedHashSet<>();
    private final BitSet readyShards = new BitSet();
    private int usedSpareSlots;
    private boolean admissionScheduled;
    private int size;

    private enum Place {
        BACKLOG,
        WINDOW,
        SPARE_SLOT
    }

    /** An acquire, from {@link #enter} to {@link #leave}. */
    static final class Node {
        private final PendingAcquire acquire;
        private final Object connection;
        private Place place = Place.BACKLOG;
        private long admittedNanos;
        // The neighbours among the acquires of the same lock in the backlog.
        private @Nullable Node ahead;
        private @Nullable Node behind;

        private Node(PendingAcquire acquire, Object connection) {
            this.acquire = acquire;
            this.connection = connection;
        }

        private LockName lock() {
            return acquire.request.key().lock();
        }
    }

    /** @param onAdmitted receives each acquire of the backlog when it may be sent */
    AcquireBacklog(
            Ticker ticker,
            Timers timers,
            LockSettings settings,
            LockRouter router,
            Consumer<PendingAcquire> onAdmitted) {
        this.router = router;
        this.ticker = ticker;
        this.timers = timers;
        this.window = new Window(settings.limits().window(), settings.shards());
        this.spareSlots = settings.limits().window() / 4;
        this.onAdmitted = onAdmitted;
        for (int shard = 0; shard < settings.shards(); shard++) {
            queues.add(new RoundRobin<>());
        }
    }

    int size() {
        return size;
    }

    /** Returns true if a new acquire may be sent at once. Otherwise adds it to the backlog. */
    boolean enter(PendingAcquire acquire, Object connection) {
        Node node = new Node(acquire, connection);
        acquire.node = Optional.of(node);
        if (queues.get(acquire.shard).isEmpty() && window.hasRoom(acquire.shard)) {
            enterWindow(node);
            return true;
        }
        outsideWindow.merge(connection, 1, Integer::sum);
        if (isQuiet(connection) && !lastOfLock.containsKey(node.lock())) {
            if (awaitingSpareSlot.isEmpty() && usedSpareSlots < spareSlots) {
                enterSpareSlot(node);
                return true;
            }
            awaitingSpareSlot.add(node);
        }
        size++;
        Node ahead = lastOfLock.put(node.lock(), node);
        node.ahead = ahead;
        if (ahead == null) {
            enqueue(node);
        } else {
            ahead.behind = node;
        }
        return false;
    }

    /**
     * Frees the place of an acquire that has ended, or that the owner has queued. Safe to repeat.
     */
    void leave(PendingAcquire acquire) {
        acquire.node.ifPresent(this::leave);
        acquire.node = Optional.empty();
    }

    private void leave(Node node) {
        int shard = node.acquire.shard;
        switch (node.place) {
            case BACKLOG -> {
                unlink(node);
                uncount(node);
            }
            case WINDOW -> {
                window.leave(shard, 1);
                window.adapt(router.pathOf(shard).toNanos(), ticker.nanoTime() - node.admittedNanos);
                if (!queues.get(shard).isEmpty()) {
                    admitSoon();
                    readyShards.set(shard);
                }
            }
            case SPARE_SLOT -> {
                usedSpareSlots--;
                uncount(node);
                admitSoon();
            }
        }
    }

    void resetWindow() {
        window.reset();
    }

    /** Admits an acquire although the window is full, and first those ahead of it for its lock. */
    void admitNow(PendingAcquire acquire) {
        Deque<Node> inOrder = new ArrayDeque<>();
        for (Node node = acquire.node.orElse(null); node != null; node = node.ahead) {
            inOrder.push(node);
        }
        for (Node node : inOrder) {
            if (node.acquire.isIn(AcquirePhase.BACKLOG)) { // A callback may have ended it.
                admit(node);
            }
        }
    }

    private boolean isQuiet(Object connection) {
        return outsideWindow.getOrDefault(connection, 0) <= (spareSlots + 1) / 2;
    }

    private void uncount(Node node) {
        outsideWindow.computeIfPresent(node.connection, (same, count) -> count == 1 ? null : count - 1);
    }

    private void admitSoon() {
        if (!admissionScheduled) {
            admissionScheduled = true;
            timers.after(Duration.ZERO, () -> {
                admissionScheduled = false;
                fillSpareSlots();
                fillWindow();
            });
        }
    }

    private void fillSpareSlots() {
        while (!awaitingSpareSlot.isEmpty() && usedSpareSlots < spareSlots) {
            Node next = awaitingSpareSlot.iterator().next();
            awaitingSpareSlot.remove(next);
            if (isQuiet(next.connection)) { // Otherwise the acquire was the beginning of a burst.
                unlink(next);
                enterSpareSlot(next);
                onAdmitted.accept(next.acquire);
            }
        }
    }

    /**
     * The shards take turns. If one took the whole pool, its acquires and their releases would queue
     * in the {@link LockRouter}, where each shard is sure only of its share.
     */
    private void fillWindow() {
        Deque<Integer> turns = new ArrayDeque<>();
        readyShards.stream().forEach(turns::add);
        readyShards.clear();
        while (!turns.isEmpty()) {
            int shard = turns.remove();
            if (!queues.get(shard).isEmpty() && window.hasRoom(shard)) {
                admit(queues.get(shard).nextTurn());
                turns.add(shard);
            }
        }
    }

    private void admit(Node node) {
        unlink(node);
        uncount(node);
        enterWindow(node);
        onAdmitted.accept(node.acquire);
    }

    private void enterWindow(Node node) {
        node.place = Place.WINDOW;
        node.admittedNanos = ticker.nanoTime();
        window.enter(node.acquire.shard, 1);
    }

    private void enterSpareSlot(Node node) {
        node.place = Place.SPARE_SLOT;
        usedSpareSlots++;
    }

    private void enqueue(Node node) {
        queues.get(node.acquire.shard).add(node.connection, node);
    }

    private void unlink(Node node) {
        Node ahead = node.ahead;
        Node behind = node.behind;
        node.ahead = null;
        node.behind = null;
        size--;
        awaitingSpareSlot.remove(node);
        if (behind == null) {
            lastOfLock.compute(node.lock(), (lock, last) -> ahead);
        } else {
            behind.ahead = ahead;
        }
        if (ahead != null) {
            ahead.behind = behind;
            return;
        }
        if (behind != null) {
            enqueue(behind);
        }
        queues.get(node.acquire.shard).remove(node.connection, node);
    }
}
