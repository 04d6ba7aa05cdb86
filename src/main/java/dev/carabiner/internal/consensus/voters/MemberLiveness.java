package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.state.VoterIds;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tracks which members are reachable, since when, and whether they are available as voters. */
public final class MemberLiveness {
    public static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration FORGET_DELAY = Duration.ofMinutes(1);
    /** A longer pause between two ticks means that this member has stalled. */
    private static final Duration STALL_LIMIT = Duration.ofMillis(600);

    private final Map<String, Entry> members = new HashMap<>();
    private long lastTickNanos;

    private static final class Entry {
        private long receivedNanos;
        private VotingStatus votingStatus = VotingStatus.ELIGIBLE;
        private Location location = Location.UNKNOWN;
        /** Whether the member is reachable. {@link #sinceNanos} is when that last changed. */
        private boolean reachable;

        private long sinceNanos;
        /** When the member last had its seat, or was given new time to take it. */
        private long seatedNanos;

        private boolean seated;

        Entry(long nowNanos) {
            receivedNanos = nowNanos - SILENCE_TIMEOUT.toNanos();
            sinceNanos = nowNanos;
            seatedNanos = nowNanos;
        }
    }

    /**
     * Records that a member has announced itself.
     *
     * @param seated false if it should have a seat and has none
     */
    public void onAnnounced(String id, VotingStatus votingStatus, boolean seated, long nowNanos) {
        Entry entry = members.computeIfAbsent(id, first -> new Entry(nowNanos));
        entry.receivedNanos = nowNanos;
        entry.votingStatus = votingStatus;
        entry.seated = seated;
        if (seated) {
            entry.seatedNanos = nowNanos;
        }
    }

    /** The member counts as away from the next tick on, until it announces itself again. */
    void onDisconnected(String id, long nowNanos) {
        Entry entry = members.get(id);
        if (entry != null) {
            entry.receivedNanos = nowNanos - SILENCE_TIMEOUT.toNanos();
        }
    }

    /** A member has missed a ping. It counts as away at once, until it announces itself again. */
    public void onPingMissed(String id, long nowNanos) {
        onDisconnected(id, nowNanos);
        Entry entry = members.get(id);
        if (entry != null) {
            entry.reachable = false;
            entry.sinceNanos = nowNanos;
        }
    }

    /**
     * Updates which members are reachable. After a stall of this member, its records are
     * unreliable: others seem silent, or their old packets arrive only now. So all count as
     * reachable or away only since this moment.
     *
     * @param voters of the present generation, including those that never sent a packet
     * @return how long this member has stalled, in nanoseconds; 0 if it has not
     */
    long tick(Collection<String> voters, long nowNanos) {
        voters.forEach(id -> members.computeIfAbsent(id, never -> new Entry(nowNanos)));
        long pauseNanos = nowNanos - lastTickNanos;
        boolean stalled = pauseNanos > STALL_LIMIT.toNanos();
        lastTickNanos = nowNanos;
        members.values().forEach(entry -> {
            boolean reachable = nowNanos - entry.receivedNanos < SILENCE_TIMEOUT.toNanos();
            if (entry.reachable != reachable || stalled) {
                entry.reachable = reachable;
                entry.sinceNanos = nowNanos;
                entry.seatedNanos = nowNanos;
            }
        });
        members.entrySet()
                .removeIf(entry -> !entry.getValue().reachable
                        && !voters.contains(entry.getKey())
                        && nowNanos - entry.getValue().sinceNanos > FORGET_DELAY.toNanos());
        return stalled ? pauseNanos : 0;
    }

    /** Records where members run, so that it is still known when they are gone. */
    void locate(PeerConnections peers) {
        members.forEach((id, entry) -> entry.location = peers.locationOf(id).orElse(entry.location));
    }

    public int reachableCount() {
        int reachable = 0;
        for (Entry entry : members.values()) {
            reachable += entry.reachable ? 1 : 0;
        }
        return reachable;
    }

    /** Gives these members time to take their seats in a new generation. */
    public void onGeneration(Collection<String> voters, long nowNanos) {
        members.forEach((id, entry) -> {
            if (voters.contains(id)) {
                entry.seatedNanos = nowNanos;
            }
        });
    }

    /** Forgets all members, because their announcements concerned another group. */
    void clear() {
        members.clear();
    }

    /**
     * Returns all members that were reachable within the last minute, and all voters. One without a
     * data directory must not vote, whatever it announces: it would forget its votes and its log.
     */
    List<VoterSelection.Candidate> candidates(long nowNanos, Predicate<String> isFounder) {
        return members.entrySet().stream()
                .map(each -> new VoterSelection.Candidate(
                        each.getKey(),
                        isFounder.test(each.getKey()),
                        each.getValue().reachable,
                        Duration.ofNanos(nowNanos - each.getValue().sinceNanos),
                        VoterIds.isDurable(each.getKey()) ? each.getValue().votingStatus : VotingStatus.NON_VOTING,
                        Duration.ofNanos(nowNanos - each.getValue().seatedNanos),
                        each.getValue().location))
                .toList();
    }

    /** Whether a member had the seat that it should have, by its last announcement. */
    public boolean hasSeat(String id) {
        Entry entry = members.get(id);
        return entry != null && entry.seated;
    }

    /** Returns the status that a member has announced last. */
    public VotingStatus votingStatusOf(String id) {
        Entry entry = members.get(id);
        return entry == null ? VotingStatus.ELIGIBLE : entry.votingStatus;
    }

    /** Whether the member is a voter, or was reachable within the last minute. */
    public boolean isKnown(String id) {
        return members.containsKey(id);
    }

    public boolean isReachable(String id) {
        Entry entry = members.get(id);
        return entry != null && entry.reachable;
    }

    /** Returns the members that have not announced that they leave, including silent ones. */
    Stream<String> staying() {
        return members.entrySet().stream()
                .filter(each -> !each.getValue().votingStatus.isShuttingDown())
                .map(Map.Entry::getKey);
    }
}
