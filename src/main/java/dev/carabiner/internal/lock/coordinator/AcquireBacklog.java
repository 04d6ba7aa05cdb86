package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.values.LockName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps new acquires at the member where they entered, until the {@link Window} has room for them.
 * Connections take turns, but the acquires of one lock keep their order of arrival: only the first of
 * each lock stands in the line of its connection.
 *
 * <p>A turn is slow to come where many connections are busy. So there are some spare places beside the
 * window, for connections that have little beyond it.
 */
final class AcquireBacklog {
    /** Each slower answer takes a place from the window: the queue is to be here, where it is fair. */
    private static final Duration SLOW_ANSWER = Duration.ofMillis(200);

    private final Ticker ticker;
    private final Timers timers;
    private final Window window;
    private final int sparePlaces;
    private final Consumer<PendingAcquire> send;

    // Owned by the coordination context.
    private final Map<LockName, PendingAcquire> lastOfLock = new HashMap<>();

    /** For each shard, the lines of the connections. The first one has the next turn. */
    private final List<Map<Object, Set<PendingAcquire>>> turns = new ArrayList<>();

    /** For each connection, its acquires in the backlog and in spare places. */
    private final Map<Object, Integer> beyondWindow = new HashMap<>();

    private final Set<PendingAcquire> inSparePlace = new HashSet<>();
    private final Set<PendingAcquire> awaitingSparePlace = new LinkedHashSet<>();
    private final BitSet stirred = new BitSet();
    private boolean admitting;
    private int size;

    /** @param send gets each acquire of the backlog when it has its place in the window */
    AcquireBacklog(Ticker ticker, Timers timers, LockSettings settings, Consumer<PendingAcquire> send) {
        this.ticker = ticker;
        this.timers = timers;
        this.window = new Window(settings.limits().window(), settings.shards());
        this.sparePlaces = settings.limits().window() / 4;
        this.send = send;
        for (int shard = 0; shard < settings.shards(); shard++) {
            turns.add(new LinkedHashMap<>());
        }
    }

    int size() {
        return size;
    }

    /** Gives a new acquire a place in the window or, with the phase {@code BACKLOG}, in the backlog. */
    void enter(PendingAcquire entry) {
        if (turns.get(entry.shard).isEmpty() && window.hasRoom(entry.shard)) {
            occupy(entry);
            return;
        }
        beyondWindow.merge(entry.connection, 1, Integer::sum);
        if (isQuiet(entry.connection)
                && !lastOfLock.containsKey(entry.request.key().lock())) {
            if (awaitingSparePlace.isEmpty() && inSparePlace.size() < sparePlaces) {
                inSparePlace.add(entry);
                return;
            }
            awaitingSparePlace.add(entry);
        }
        entry.phase = PendingAcquire.Phase.BACKLOG;
        size++;
        PendingAcquire ahead = lastOfLock.put(entry.request.key().lock(), entry);
        entry.ahead = ahead;
        if (ahead == null) {
            lineUp(entry);
        } else {
            ahead.behind = entry;
        }
    }

    /** Takes back the place of an acquire that has ended, or that the owner has queued. */
    void leave(PendingAcquire entry) {
        if (entry.phase == PendingAcquire.Phase.BACKLOG) {
            unlink(entry);
            uncount(entry);
        } else if (entry.inWindow) {
            entry.inWindow = false;
            window.leave(entry.shard, 1);
            window.resizeBy(ticker.nanoTime() - entry.admittedNanos > SLOW_ANSWER.toNanos() ? -1 : 1);
            if (!turns.get(entry.shard).isEmpty()) {
                admitSoon();
                stirred.set(entry.shard);
            }
        } else if (inSparePlace.remove(entry)) {
            uncount(entry);
            admitSoon();
        }
    }

    private boolean isQuiet(Object connection) {
        return beyondWindow.getOrDefault(connection, 0) <= (sparePlaces + 1) / 2;
    }

    private void uncount(PendingAcquire entry) {
        beyondWindow.computeIfPresent(entry.connection, (same, count) -> count == 1 ? null : count - 1);
    }

    private void admitSoon() {
        if (!admitting) {
            admitting = true;
            Timers.Timer unused = timers.after(Duration.ZERO, () -> {
                admitting = false;
                fillSparePlaces();
                admit();
            });
        }
    }

    private void fillSparePlaces() {
        while (!awaitingSparePlace.isEmpty() && inSparePlace.size() < sparePlaces) {
            PendingAcquire next = awaitingSparePlace.iterator().next();
            awaitingSparePlace.remove(next);
            if (isQuiet(next.connection)) { // Otherwise it was the beginning of a burst.
                unlink(next);
                inSparePlace.add(next);
                send.accept(next);
            }
        }
    }

    private void admit() {
        int[] shards = stirred.stream().toArray();
        stirred.clear();
        for (int shard : shards) {
            Map<Object, Set<PendingAcquire>> lines = turns.get(shard);
            while (!lines.isEmpty() && window.hasRoom(shard)) {
                Set<PendingAcquire> line = lines.values().iterator().next();
                PendingAcquire next = line.iterator().next();
                lines.remove(next.connection);
                lines.put(next.connection, line);
                unlink(next);
                uncount(next);
                occupy(next);
                send.accept(next);
            }
        }
    }

    private void occupy(PendingAcquire entry) {
        entry.inWindow = true;
        entry.admittedNanos = ticker.nanoTime();
        window.enter(entry.shard, 1);
    }

    private void lineUp(PendingAcquire entry) {
        turns.get(entry.shard)
                .computeIfAbsent(entry.connection, first -> new LinkedHashSet<>())
                .add(entry);
    }

    private void unlink(PendingAcquire entry) {
        PendingAcquire ahead = entry.ahead;
        PendingAcquire behind = entry.behind;
        entry.ahead = null;
        entry.behind = null;
        entry.phase = PendingAcquire.Phase.ASKING;
        size--;
        awaitingSparePlace.remove(entry);
        if (behind == null) {
            lastOfLock.compute(entry.request.key().lock(), (lock, last) -> ahead);
        } else {
            behind.ahead = ahead;
        }
        if (ahead != null) {
            ahead.behind = behind;
            return;
        }
        if (behind != null) {
            lineUp(behind);
        }
        turns.get(entry.shard)
                .computeIfPresent(entry.connection, (same, line) -> line.remove(entry) && line.isEmpty() ? null : line);
    }
}
