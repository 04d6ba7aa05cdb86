package dev.carabiner.internal.consensus.seat;

import static dev.carabiner.internal.consensus.seat.Seat.ELECTION_TIMEOUT;
import static dev.carabiner.internal.consensus.seat.Seat.HEARTBEAT_INTERVAL;

import dev.carabiner.internal.consensus.storage.SeatState;
import dev.carabiner.internal.consensus.storage.Storage;
import io.microraft.model.message.RaftMessage;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;

/**
 * Decides when a {@link Seat} gives up on its leader, and when it may stand for election.
 *
 * <p>Timeouts must grow with slow disks and with distance, but those of MicroRaft are fixed. So this
 * class slows the {@link #clock} that MicroRaft reads, and lengthens the {@link #jitter} that it
 * draws. To let another voter stand first, it holds back the seat's pre-vote requests.
 */
final class ElectionTiming {
    /** How long a leader may be silent before the seat ignores it, even if MicroRaft does not. */
    private static final Duration LEADER_TIMEOUT = ELECTION_TIMEOUT.multipliedBy(2);

    /** The time between the turns of two voters to stand, without their round trips. */
    private static final Duration ELECTION_DELAY = Duration.ofMillis(150);

    /** The largest factor by which failed elections widen the random part of the next timeout. */
    private static final int BACKOFF_LIMIT = 8;

    /** A response may wait for two syncs of the follower, and then for two of the leader. */
    private static final int SYNCS_IN_A_TIMEOUT = 4;

    /** The longest sync for which timeouts grow. */
    private static final Duration SYNC_TIME_LIMIT = Duration.ofSeconds(1);

    private final SeatState state;
    private final ConsensusEnvironment environment;
    private final SeatListener listener;
    private final BooleanSupplier needsLeader;
    private final SeatClock clock;

    // Owned by the coordination context. Times are those of the seat's clock.
    private final Map<String, Long> noLeaderReportNanos = new HashMap<>();
    private final Map<String, RaftMessage> delayedPreVotes = new LinkedHashMap<>();

    /** The timeout that this member's disk needs, so that slow syncs alone cause no election. */
    private Duration diskTimeout = Duration.ZERO;

    private long leaderContactNanos;
    private long preVoteAfterNanos;
    private int contactTerm;

    /** Whether the seat has granted a pre-vote to a rival with precedence since it requested its own. */
    private boolean conceded;
    /** The seat concedes once in a term at most, or a rival that cannot win would block it. */
    private int concedesFromTerm;

    /** @param needsLeader whether the seat still runs, and knows no leader */
    ElectionTiming(
            SeatState state, ConsensusEnvironment environment, SeatListener listener, BooleanSupplier needsLeader) {
        this.state = state;
        this.environment = environment;
        this.listener = listener;
        this.needsLeader = needsLeader;
        this.contactTerm = state.term();
        this.clock = new SeatClock(environment.ticker(), this::timeout);
    }

    SeatClock clock() {
        return clock;
    }

    /** Returns the source of what MicroRaft adds to each election timeout. */
    Random jitter() {
        return SeatClock.electionJitter(environment.random(), () -> diskTimeout.plus(roundTrips(1)), this::backoff);
    }

    void updateDiskTimeout(boolean leads, long lastLogIndex) {
        Storage storage = environment.storage();
        // LeaderRules decides whether a leader with a late disk stays. A timeout must not forestall that.
        boolean late = leads && !storage.lag().isZero();
        Duration sync = late ? SYNC_TIME_LIMIT : Collections.min(List.of(storage.syncTime(), SYNC_TIME_LIMIT));
        // The first election of a generation also waits for the new file of each voter.
        diskTimeout = sync.multipliedBy(lastLogIndex == 0 ? 2 * SYNCS_IN_A_TIMEOUT : SYNCS_IN_A_TIMEOUT);
    }

    void onLeaderContact(int term) {
        leaderContactNanos = clock.elapsedNanos();
        contactTerm = term;
        noLeaderReportNanos.clear();
    }

    /**
     * Skips the election timeout.
     *
     * @param votersAhead how many voters stand before this one
     */
    void onLeaderGone(int votersAhead) {
        clock.skip(ELECTION_TIMEOUT);
        leaderContactNanos = clock.elapsedNanos() - LEADER_TIMEOUT.toNanos();
        Duration turn = ELECTION_DELAY.plus(roundTrips(2));
        preVoteAfterNanos =
                clock.elapsedNanos() + turn.multipliedBy(votersAhead).toNanos();
    }

    void onNoLeaderReport(String from) {
        noLeaderReportNanos.put(from, clock.elapsedNanos());
    }

    /** Whether the seat has received nothing from a leader for an election timeout. */
    boolean hasTimedOut() {
        return clock.elapsedNanos() - leaderContactNanos > ELECTION_TIMEOUT.toNanos();
    }

    /** Whether a majority of the voters has timed out, this one included. */
    boolean hasMajorityTimedOut() {
        long now = clock.elapsedNanos();
        long others = noLeaderReportNanos.values().stream()
                .filter(at -> now - at < 3 * HEARTBEAT_INTERVAL.toNanos())
                .count();
        return hasTimedOut() && others + 1 >= state.generation().majority();
    }

    /** Whether the leader has been silent for {@link #LEADER_TIMEOUT}, or has disconnected. */
    boolean isLeaderSilent() {
        return clock.elapsedNanos() - leaderContactNanos >= LEADER_TIMEOUT.toNanos();
    }

    /** Leaves the start of the generation to the voter that the seal has named. */
    void yieldToPreferredLeader() {
        preVoteAfterNanos = HEARTBEAT_INTERVAL
                .multipliedBy(2)
                .plus(diskTimeout)
                .plus(roundTrips(2))
                .toNanos();
    }

    /** The candidate needs a round trip for its next step, and a rival would split the vote. */
    void yieldToCandidate() {
        delayedPreVotes.clear();
        preVoteAfterNanos =
                Math.max(preVoteAfterNanos, clock.elapsedNanos() + roundTrips(2).toNanos());
    }

    void onPreVoteRequested() {
        conceded = false;
    }

    /** Of two voters that request pre-votes at the same time, the one with the lower id has precedence. */
    void onPreVoteGranted(String self, String rival) {
        conceded |= rival.compareTo(self) < 0 && state.term() >= concedesFromTerm;
    }

    /**
     * Gives up this round of pre-votes if the seat has conceded it, and returns whether it did. Far
     * apart, the two rivals would otherwise split the vote again and again.
     */
    boolean trySitOut() {
        if (conceded) {
            concedesFromTerm = state.term() + 1;
        }
        return conceded;
    }

    /** Lets all other voters stand before a leader that has stepped down. */
    void yieldToAll() {
        preVoteAfterNanos = clock.elapsedNanos() + LEADER_TIMEOUT.toNanos();
    }

    void stopYielding() {
        preVoteAfterNanos = 0;
        sendDelayedPreVotes();
    }

    /** Delays a pre-vote while another voter has precedence. Returns whether it did. */
    boolean tryDelayPreVote(String to, RaftMessage message) {
        Duration left = Duration.ofNanos(preVoteAfterNanos - clock.elapsedNanos());
        if (left.isNegative() || left.isZero()) {
            return false;
        }
        delayedPreVotes.put(to, message);
        environment.timers().after(left, this::sendDelayedPreVotes);
        return true;
    }

    private Duration timeout() {
        Duration forStalls = environment.timeout().get();
        Duration forDiskAndDistance = diskTimeout.plus(roundTrips(3));
        return forStalls.compareTo(forDiskAndDistance) >= 0 ? forStalls : forDiskAndDistance;
    }

    private int backoff() {
        int elections = state.term() - contactTerm;
        return Math.clamp(elections, 1, BACKOFF_LIMIT);
    }

    private Duration roundTrips(int count) {
        return listener.roundTrip().multipliedBy(count);
    }

    private void sendDelayedPreVotes() {
        if (needsLeader.getAsBoolean()) {
            delayedPreVotes.forEach(listener::send);
        }
        delayedPreVotes.clear();
    }
}
