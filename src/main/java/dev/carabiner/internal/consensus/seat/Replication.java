package dev.carabiner.internal.consensus.seat;

import dev.carabiner.internal.consensus.packets.RaftMessages;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.VoterIds;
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
import org.jspecify.annotations.Nullable;

/**
 * Decides when the appends of a leader leave. MicroRaft sends an entry to all
 * followers at once, and then nothing until they answer. Messages are most of what a commit costs,
 * so this class sends fewer:
 *
 * <ul>
 *   <li>An append leaves at the end of the turn of the event loop, with all entries of that turn.
 *   <li>Where the leader and one follower are a majority, only one follower gets an entry at once:
 *       the one that asked for it, or else the one with the shorter round trip. For the other
 *       one it waits up to {@link #CATCH_UP_DELAY}, and leaves with later entries. A follower that
 *       fails therefore delays a commit by that time.
 *   <li>Where voters have disks, each append costs two syncs. So while one is in flight, no other one
 *       leaves for the same purpose, and the entries that arrive meanwhile share the next. The same
 *       follower gets them all, for no follower applies an entry early. The other one catches up every
 *       {@link #STORED_LAG_LIMIT}, unless a commit is overdue.
 *   <li>An append that only tells how far the log is committed is left out. The next append tells
 *       the same, or else the next heartbeat.
 * </ul>
 *
 * <p>A new leader has to find where the log of a follower ends. MicroRaft steps back by one entry
 * for each round trip. This class doubles the step each time.
 *
 * <p>Raft bears messages that are late or lost, and a leader may send any part of its log. But the
 * entries must be those of the leader: the seat calls {@link #end} before another leader can change
 * its log.
 */
final class Replication {
    static final Duration CATCH_UP_DELAY = Duration.ofMillis(5);

    /** How many entries may wait. */
    static final int HELD_LIMIT = 32;

    /** How long entries that are committed may wait where voters have disks, and how many. */
    static final Duration STORED_LAG_LIMIT = Duration.ofMillis(50);

    static final int STORED_HELD_LIMIT = 512;

    private static final int APPEND_BYTES_LIMIT = 512 << 10;

    /** How many appends a follower gets at the end of a generation. They fit into its queue. */
    private static final int LAST_APPENDS_LIMIT = 8;

    private final Generation generation;
    private final boolean durable;
    private final SeatLog log;
    private final Timers timers;
    private final Ticker ticker;
    private final BiConsumer<String, RaftMessage> send;

    // Owned by the context of the member.
    private final Map<String, Follower> followers = new LinkedHashMap<>();
    private @Nullable Follower quickest;

    /** The last entry for whose commit the leader itself waits. */
    private long awaitedIndex;

    private boolean flushing;
    private boolean catchingUp;

    private static final class Follower {
        private final String id;

        /** What MicroRaft sent last. */
        private AppendEntriesRequest append;

        /** Whether that append has not left yet. */
        private boolean held;

        private long appendedNanos;
        private long sentNanos;
        private long sentIndex;
        private long matchIndex;
        /** How far before {@link #append} the leader looks for the end of this follower's log. */
        private long stepBack;

        private long roundTripNanos;

        /** When the oldest append without an answer left. */
        private OptionalLong unansweredNanos = OptionalLong.empty();

        /** The last entry that this follower should get without a delay. */
        private long urgentIndex;

        Follower(String id, AppendEntriesRequest append) {
            this.id = id;
            this.append = append;
        }

        /** Returns the entry that the leader hopes to find in its log, as long as none has matched. */
        long soughtIndex() {
            return Math.max(0, append.getPreviousLogIndex() - stepBack);
        }

        /** Returns how long its last answer took, or the next one, if that takes longer already. */
        long delayNanos(long nowNanos) {
            return Math.max(roundTripNanos, nowNanos - unansweredNanos.orElse(nowNanos));
        }
    }

    Replication(
            Generation generation,
            SeatLog log,
            ConsensusEnvironment environment,
            BiConsumer<String, RaftMessage> send) {
        this.generation = generation;
        this.durable = generation.hasDurableVoter();
        this.log = log;
        this.timers = environment.timers();
        this.ticker = environment.ticker();
        this.send = send;
    }

    /** Takes an append that MicroRaft sends. */
    void offer(String to, AppendEntriesRequest append) {
        long nowNanos = ticker.nanoTime();
        Follower follower = followers.computeIfAbsent(to, id -> new Follower(id, append));
        if (tellsOnlyTheCommit(append) && nowNanos - follower.appendedNanos < Seat.HEARTBEAT.toNanos() / 2) {
            return;
        }
        follower.appendedNanos = nowNanos;
        follower.append = append;
        follower.held = !append.getLogEntries().isEmpty() && follower.matchIndex >= Generation.OPENING;
        if (follower.held) {
            flushSoon();
        } else if (follower.matchIndex == 0 && follower.stepBack > 0) {
            // With one entry, because MicroRaft ignores a match at index 0.
            post(follower, RaftMessages.cut(rest(append, follower.soughtIndex()), 1));
        } else {
            post(follower, append);
        }
    }

    private static boolean tellsOnlyTheCommit(AppendEntriesRequest append) {
        // The others wait for the first entries of a generation.
        return append.getLogEntries().isEmpty()
                && append.getCommitIndex() > Generation.OPENING
                && append.getFlowControlSequenceNumber() == 0;
    }

    /** Notes that an operation is about to become the next entry. */
    void proposes(Operation operation) {
        long index = log.lastIndex() + 1;
        Follower requester = requesterOf(operation);
        if (operation.isInternal()) {
            followers.values().forEach(follower -> follower.urgentIndex = index);
        } else if (requester != null && !durable) {
            requester.urgentIndex = index;
        } else {
            awaitedIndex = index;
        }
        flushSoon();
    }

    /** Notes that a follower lacks the entry before an append. Returns the refusal for MicroRaft. */
    RaftMessage refused(String from, AppendEntriesFailureResponse refusal) {
        Follower follower = followers.get(from);
        if (follower == null
                || follower.matchIndex > 0
                || refusal.getExpectedNextIndex() != follower.soughtIndex() + 1) {
            return refusal;
        }
        follower.stepBack = Math.min(2 * follower.stepBack + 1, log.lastIndex());
        // MicroRaft sends the next append only if the refusal fits the one that it has sent itself.
        return RaftMessages.expecting(refusal, follower.append.getPreviousLogIndex() + 1);
    }

    /** Whether a follower lacks an entry that it has acknowledged, because its journal is an old copy. */
    boolean hasForgotten(String from, AppendEntriesFailureResponse refusal) {
        Follower follower = followers.get(from);
        return follower != null
                && VoterIds.isDurable(from)
                && follower.matchIndex > 0
                && refusal.getExpectedNextIndex() <= follower.matchIndex + 1;
    }

    /** Notes that a follower has all entries up to an index. */
    void matched(String from, long index) {
        Follower follower = followers.get(from);
        if (follower != null) {
            follower.matchIndex = Math.max(follower.matchIndex, index);
            long now = ticker.nanoTime();
            follower.unansweredNanos.ifPresent(since -> follower.roundTripNanos = now - since);
            follower.unansweredNanos = OptionalLong.empty();
            if (quickest == null || follower.delayNanos(now) < quickest.delayNanos(now)) {
                quickest = follower;
                flushSoon();
            }
        }
    }

    /** Whether the follower that asked for an operation has acknowledged its entry. */
    boolean requesterHas(Operation operation, long index) {
        Follower requester = requesterOf(operation);
        return requester != null && requester.matchIndex >= index;
    }

    /** Returns the follower that asked for an operation, if it has answered in this term. */
    private @Nullable Follower requesterOf(Operation operation) {
        Follower follower = operation instanceof Operation.Requested requested
                ? followers.get(generation.voters().get(requested.voter()))
                : null;
        return follower != null && follower.matchIndex >= Generation.OPENING ? follower : null;
    }

    private void flushSoon() {
        if (!flushing) {
            flushing = true;
            Timers.Timer unused = timers.after(Duration.ZERO, this::flush);
        }
    }

    private void flush() {
        flushing = false;
        for (Follower follower : followers.values()) {
            if (follower.held && isNeeded(follower)) {
                release(follower);
            } else if (follower.held && !catchingUp) {
                catchingUp = true;
                long dueIndex = log.lastIndex();
                Timers.Timer unused = timers.after(CATCH_UP_DELAY, () -> catchUp(dueIndex));
            }
        }
    }

    private boolean isNeeded(Follower follower) {
        if (durable && generation.majority() == 2 && isCommitInFlight()) {
            return false;
        }
        return generation.majority() > 2
                || log.lastIndex() - follower.sentIndex >= (durable ? STORED_HELD_LIMIT : HELD_LIMIT)
                || follower.urgentIndex > log.lastApplied()
                || (follower == quickest && awaitedIndex > log.lastApplied());
    }

    private boolean isCommitInFlight() {
        for (Follower follower : followers.values()) {
            if (follower.sentIndex > log.lastApplied()
                    && follower.unansweredNanos.isPresent()
                    && follower.matchIndex >= Generation.OPENING) {
                return true;
            }
        }
        return false;
    }

    /** @param dueIndex the entry that should be committed by now */
    private void catchUp(long dueIndex) {
        catchingUp = false;
        boolean mayLag = durable && log.lastApplied() >= dueIndex;
        for (Follower follower : followers.values()) {
            if (follower.held && mayLag && ticker.nanoTime() - follower.sentNanos < STORED_LAG_LIMIT.toNanos()) {
                flushSoon();
            } else if (follower.held) {
                release(follower);
            }
        }
    }

    private void release(Follower follower) {
        follower.held = false;
        post(follower, rest(follower.append, follower.append.getPreviousLogIndex()));
    }

    /**
     * Sends each follower the rest of the log, up to some megabytes, and tells it how far that is
     * committed. Call this when the generation is sealed: a follower without the seal has to ask for
     * all registers.
     */
    void finish() {
        for (Follower follower : followers.values()) {
            int appends = 0;
            do {
                post(follower, rest(follower.append, follower.sentIndex));
            } while (follower.sentIndex < log.lastApplied() && ++appends < LAST_APPENDS_LIMIT);
        }
    }

    /** Returns an append of this leader, which must still lead, with all of its log behind an index. */
    private AppendEntriesRequest rest(AppendEntriesRequest like, long previousIndex) {
        return RaftMessages.builder(like)
                .setPreviousLogTerm(log.termAt(previousIndex))
                .setPreviousLogIndex(previousIndex)
                .setCommitIndex(log.lastApplied())
                .setLogEntries(log.after(previousIndex))
                .build();
    }

    private void post(Follower follower, AppendEntriesRequest append) {
        AppendEntriesRequest fitting = RaftMessages.cut(append, APPEND_BYTES_LIMIT);
        follower.sentIndex =
                fitting.getPreviousLogIndex() + fitting.getLogEntries().size();
        if (follower.unansweredNanos.isEmpty()) {
            follower.unansweredNanos = OptionalLong.of(ticker.nanoTime());
        }
        follower.sentNanos = ticker.nanoTime();
        send.accept(follower.id, fitting);
        if (!fitting.getLogEntries().isEmpty()) {
            log.store();
        }
    }

    /** Drops all that belongs to the term, because the seat does not lead any more. */
    void end() {
        followers.clear();
        quickest = null;
        awaitedIndex = 0;
    }
}
