package dev.carabiner.internal.consensus.seat;

import dev.carabiner.internal.consensus.packets.RaftMessages;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.RaftMessage;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a leader sends its appends (AppendEntries requests). MicroRaft sends an entry to all
 * followers at once, and then nothing until they respond. Messages are most of the cost of a
 * commit, so this class sends fewer:
 *
 * <ul>
 *   <li>It sends an append at the end of the event loop's iteration, with all new entries.
 *   <li>Where the leader and one follower are a majority, only the follower with the shorter round
 *       trip gets an entry at once. The other one catches up every {@link #LAG_LIMIT}, or sooner if a
 *       commit is overdue. So a follower that fails delays a commit by {@link #CATCH_UP_DELAY}.
 *   <li>Each append costs two syncs. So while a commit of such a generation is in flight, new entries
 *       wait, and share the next append.
 *   <li>It drops an append that only carries the commit index. The next append or heartbeat carries
 *       that index too.
 * </ul>
 *
 * <p>If the quorum is far away, round trips cost more than messages. Each follower then gets each
 * entry at once, although earlier appends are still in flight.
 *
 * <p>A new leader has to find the last entry at which a follower's log matches its own. MicroRaft
 * decrements {@code nextIndex} by one for each round trip. This class doubles the step each time.
 *
 * <p>All this is safe, because Raft tolerates late and lost messages, and a leader may send any
 * part of its log. But the entries must be the leader's: the seat calls {@link #reset} before another
 * leader can change its log.
 */
final class Replication {
    static final Duration CATCH_UP_DELAY = Duration.ofMillis(5);

    /** For how long the second follower may lag before the leader sends it the entries. */
    static final Duration LAG_LIMIT = Duration.ofMillis(50);

    /** By how many entries it may lag. */
    static final int HELD_LIMIT = 512;

    /** How far back a new leader begins with a far follower: more than is usually in flight. */
    private static final int FAR_STEP_BACK = 64;

    private static final int APPEND_BYTES_LIMIT = 512 << 10;

    /** The most appends for one follower after the seal. That many fit into its send queue. */
    private static final int LAST_APPENDS_LIMIT = 8;

    private final Generation generation;
    private final SeatLog log;
    private final Timers timers;
    private final Ticker ticker;
    private final Supplier<Duration> toQuorum;
    private final BiConsumer<String, RaftMessage> send;

    // Owned by the coordination context.
    private final Map<String, Follower> followers = new LinkedHashMap<>();
    private @Nullable Follower fastest;

    /** The last entry that the leader sends to the fastest follower first. */
    private long awaitedIndex;

    private boolean flushing;
    private boolean catchingUp;

    private static final class Follower {
        private final String id;

        /** The last append that MicroRaft produced for this follower. */
        private AppendEntriesRequest append;

        /** Whether that append is still held back. */
        private boolean held;

        private long appendedNanos;
        private long sentNanos;
        private long sentIndex;
        private long matchIndex;
        /** How many entries before {@link #append} the leader probes for a match. */
        private long stepBack;

        private long roundTripNanos;

        /** When the oldest unacknowledged append was sent. */
        private OptionalLong unackedNanos = OptionalLong.empty();

        /** The last entry that this follower should get without a delay. */
        private long urgentIndex;

        /** Whether the last append was too large, and was cut. */
        private boolean cut;

        Follower(String id, AppendEntriesRequest append) {
            this.id = id;
            this.append = append;
        }

        /** Returns the {@code prevLogIndex} to try, as long as no entry has matched. */
        long probeIndex() {
            return Math.max(0, append.getPreviousLogIndex() - stepBack);
        }

        /** Returns the last round trip, or the age of the append in flight if that is longer. */
        long delayNanos(long nowNanos) {
            return Math.max(roundTripNanos, nowNanos - unackedNanos.orElse(nowNanos));
        }
    }

    Replication(
            Generation generation,
            SeatLog log,
            ConsensusEnvironment environment,
            Supplier<Duration> toQuorum,
            BiConsumer<String, RaftMessage> send) {
        this.toQuorum = toQuorum;
        this.generation = generation;
        this.log = log;
        this.timers = environment.timers();
        this.ticker = environment.ticker();
        this.send = send;
    }

    /** Takes an append from MicroRaft, and sends it, holds it back or drops it. */
    void offer(String to, AppendEntriesRequest append) {
        long nowNanos = ticker.nanoTime();
        Follower follower = followers.computeIfAbsent(to, id -> new Follower(id, append));
        if (isCommitIndexOnly(append) && nowNanos - follower.appendedNanos < Seat.HEARTBEAT_INTERVAL.toNanos() / 2) {
            return;
        }
        follower.appendedNanos = nowNanos;
        follower.append = append;
        follower.held = !append.getLogEntries().isEmpty() && follower.matchIndex >= Generation.OPENING_INDEX;
        if (follower.held) {
            flushSoon();
        } else if (follower.matchIndex == 0 && isFar()) {
            follower.stepBack = Math.max(follower.stepBack, farStepBack(append));
            transmit(follower, appendAfter(append, follower.probeIndex()));
        } else if (follower.matchIndex == 0 && follower.stepBack > 0) {
            // The probe carries one entry, because MicroRaft ignores a match at index 0.
            transmit(follower, RaftMessages.cut(appendAfter(append, follower.probeIndex()), 1));
        } else {
            transmit(follower, append);
        }
    }

    /**
     * Repeats the last append if MicroRaft is late with that. It counts its backoff in short timers,
     * and on a busy loop each takes a whole iteration, which adds up to seconds.
     */
    void repeatIfLate(String to) {
        Follower follower = followers.get(to);
        if (follower != null && ticker.nanoTime() - follower.appendedNanos > Seat.ELECTION_TIMEOUT.toNanos()) {
            offer(to, follower.append);
        }
    }

    private static boolean isCommitIndexOnly(AppendEntriesRequest append) {
        // Followers wait for the commit of a generation's first entries, so that is never delayed.
        return append.getLogEntries().isEmpty()
                && append.getCommitIndex() > Generation.OPENING_INDEX
                && append.getFlowControlSequenceNumber() == 0;
    }

    /** Decides which followers get the next entry at once. Call this before it is appended. */
    void onPropose(Operation operation) {
        long index = log.lastIndex() + 1;
        if (operation.isInternal()) {
            followers.values().forEach(follower -> follower.urgentIndex = index);
        } else {
            awaitedIndex = index;
        }
        flushSoon();
    }

    /** Steps back after a failed consistency check. Returns the response to pass to MicroRaft. */
    RaftMessage onRejected(String from, AppendEntriesFailureResponse rejection) {
        Follower follower = followers.get(from);
        if (follower == null
                || follower.matchIndex > 0
                || rejection.getExpectedNextIndex() != follower.probeIndex() + 1) {
            return rejection;
        }
        follower.stepBack = Math.min(2 * follower.stepBack + 1, log.lastIndex());
        // MicroRaft sends the next append only if the rejection matches its own last append.
        return RaftMessages.withExpectedIndex(rejection, follower.append.getPreviousLogIndex() + 1);
    }

    /** Whether a follower lacks an entry that it acknowledged: its journal is an old copy. */
    boolean hasLostEntries(String from, AppendEntriesFailureResponse rejection) {
        Follower follower = followers.get(from);
        return follower != null
                && follower.matchIndex > 0
                && rejection.getExpectedNextIndex() <= follower.matchIndex + 1;
    }

    void onAcknowledged(String from, long index) {
        Follower follower = followers.get(from);
        if (follower != null) {
            follower.matchIndex = Math.max(follower.matchIndex, index);
            long now = ticker.nanoTime();
            follower.unackedNanos.ifPresent(since -> follower.roundTripNanos = now - since);
            follower.unackedNanos = OptionalLong.empty();
            if (fastest == null || follower.delayNanos(now) < fastest.delayNanos(now)) {
                fastest = follower;
                flushSoon();
            }
        }
    }

    boolean isUpToDate(String id) {
        Follower follower = followers.get(id);
        return follower != null && follower.matchIndex > 0 && log.lastApplied() - follower.matchIndex <= 2 * HELD_LIMIT;
    }

    private void flushSoon() {
        if (!flushing) {
            flushing = true;
            timers.after(Duration.ZERO, this::flush);
        }
    }

    private void flush() {
        flushing = false;
        boolean far = isFar();
        for (Follower follower : followers.values()) {
            if (follower.held && (far || isNeeded(follower))) {
                sendHeld(follower);
            } else if (far && follower.sentIndex < log.lastIndex() && keepsUp(follower)) {
                transmit(follower, appendAfter(follower.append, follower.sentIndex));
            } else if (follower.held && !catchingUp) {
                catchingUp = true;
                long dueIndex = log.lastIndex();
                timers.after(CATCH_UP_DELAY, () -> catchUp(dueIndex));
            }
        }
    }

    private int farStepBack(AppendEntriesRequest append) {
        // The step must fit into one append, or the follower would get many entries that it has.
        for (int step = FAR_STEP_BACK; step > 0; step /= 2) {
            AppendEntriesRequest whole = appendAfter(append, Math.max(0, append.getPreviousLogIndex() - step));
            if (RaftMessages.cut(whole, APPEND_BYTES_LIMIT).getLogEntries().size()
                    == whole.getLogEntries().size()) {
                return step;
            }
        }
        return 0;
    }

    private boolean isFar() {
        return toQuorum.get().compareTo(Distances.FAR) >= 0;
    }

    /** A follower that is behind, slow or silent gets one append at a time. */
    private boolean keepsUp(Follower follower) {
        return !follower.cut
                && (follower.matchIndex > 0 || follower.stepBack <= FAR_STEP_BACK)
                && log.lastIndex() - follower.sentIndex <= HELD_LIMIT
                && follower.delayNanos(ticker.nanoTime()) < 3 * toQuorum.get().toNanos();
    }

    private boolean isNeeded(Follower follower) {
        if (generation.majority() == 2 && isCommitInFlight()) {
            return false;
        }
        return generation.majority() > 2
                || log.lastIndex() - follower.sentIndex >= HELD_LIMIT
                || follower.urgentIndex > log.lastApplied()
                || (follower == fastest && awaitedIndex > log.lastApplied());
    }

    private boolean isCommitInFlight() {
        for (Follower follower : followers.values()) {
            if (follower.sentIndex > log.lastApplied()
                    && follower.unackedNanos.isPresent()
                    && follower.matchIndex >= Generation.OPENING_INDEX) {
                return true;
            }
        }
        return false;
    }

    /** @param dueIndex the entry that should be committed by now */
    private void catchUp(long dueIndex) {
        catchingUp = false;
        boolean mayLag = log.lastApplied() >= dueIndex;
        for (Follower follower : followers.values()) {
            if (follower.held && mayLag && ticker.nanoTime() - follower.sentNanos < LAG_LIMIT.toNanos()) {
                flushSoon();
            } else if (follower.held) {
                sendHeld(follower);
            }
        }
    }

    private void sendHeld(Follower follower) {
        follower.held = false;
        transmit(follower, appendAfter(follower.append, follower.append.getPreviousLogIndex()));
    }

    /**
     * Sends each follower the rest of the log, up to about 4 MiB, and the commit index. A follower that
     * misses a seal has to download all registers.
     */
    void sendRemainingLog() {
        for (Follower follower : followers.values()) {
            int appends = 0;
            do {
                transmit(follower, appendAfter(follower.append, follower.sentIndex));
            } while (follower.sentIndex < log.lastApplied() && ++appends < LAST_APPENDS_LIMIT);
        }
    }

    /** Returns an append with all entries after an index. This seat must still be the leader. */
    private AppendEntriesRequest appendAfter(AppendEntriesRequest template, long previousIndex) {
        return RaftMessages.builder(template)
                .setPreviousLogTerm(log.termAt(previousIndex))
                .setPreviousLogIndex(previousIndex)
                .setCommitIndex(log.lastApplied())
                .setLogEntries(log.after(previousIndex))
                .build();
    }

    private void transmit(Follower follower, AppendEntriesRequest append) {
        AppendEntriesRequest fitting = RaftMessages.cut(append, APPEND_BYTES_LIMIT);
        follower.cut = fitting.getLogEntries().size() < append.getLogEntries().size();
        follower.sentIndex =
                fitting.getPreviousLogIndex() + fitting.getLogEntries().size();
        if (follower.unackedNanos.isEmpty()) {
            follower.unackedNanos = OptionalLong.of(ticker.nanoTime());
        }
        follower.sentNanos = ticker.nanoTime();
        send.accept(follower.id, fitting);
        if (!fitting.getLogEntries().isEmpty()) {
            log.startSync();
        }
    }

    /** Forgets the state of the followers, because this seat is no longer the leader. */
    void reset() {
        followers.clear();
        fastest = null;
        awaitedIndex = 0;
    }
}
