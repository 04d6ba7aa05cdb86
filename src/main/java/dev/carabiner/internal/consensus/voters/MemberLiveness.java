package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.consensus.packets.Intent;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which members are here, since when, and what they have in mind. */
public final class MemberLiveness {
    public static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration FORGET_DELAY = Duration.ofMinutes(1);
    /** After a longer pause between two looks, this member has stood still. */
    private static final Duration STALL_LIMIT = Duration.ofMillis(600);

    private final Map<String, Entry> members = new HashMap<>();
    private long lookedNanos;

    private static final class Entry {
        private long heardNanos;
        private Intent intent = Intent.STAYS;
        private Location location = Location.UNKNOWN;
        /** Whether the member is here, and since when it is so or not. */
        private boolean here;

        private long sinceNanos;
        /** Since when the member has had no seat, though it votes in the present generation. */
        private long seatedNanos;

        private boolean seated;

        Entry(long nowNanos) {
            heardNanos = nowNanos - SILENCE_TIMEOUT.toNanos();
            sinceNanos = nowNanos;
            seatedNanos = nowNanos;
        }
    }

    /**
     * A member has spoken.
     *
     * @param seated whether it has the seat that it should have, if it should have one
     */
    public void heard(String id, Intent intent, boolean seated, long nowNanos) {
        Entry entry = members.computeIfAbsent(id, first -> new Entry(nowNanos));
        entry.heardNanos = nowNanos;
        entry.intent = intent;
        entry.seated = seated;
        if (seated) {
            entry.seatedNanos = nowNanos;
        }
    }

    /** The connection to a member has closed. It is away until it speaks again. */
    void closed(String id, long nowNanos) {
        Entry entry = members.get(id);
        if (entry != null) {
            entry.heardNanos = nowNanos - SILENCE_TIMEOUT.toNanos();
        }
    }

    /** A member did not answer when it was asked. It is away until it speaks again. */
    public void missed(String id, long nowNanos) {
        closed(id, nowNanos);
        Entry entry = members.get(id);
        if (entry != null) {
            entry.here = false;
            entry.sinceNanos = nowNanos;
        }
    }

    /**
     * Takes note of who is here now. After this member has stood still, it knows nothing: others
     * look silent, or what they said long ago is heard now. So all are here or away since this
     * moment only.
     *
     * @param voters of the present generation; this member may never have heard some of them
     * @return for how long this member has stood still; 0 if it has not
     */
    long look(Collection<String> voters, long nowNanos) {
        voters.forEach(id -> members.computeIfAbsent(id, never -> new Entry(nowNanos)));
        long pauseNanos = nowNanos - lookedNanos;
        boolean stalled = pauseNanos > STALL_LIMIT.toNanos();
        lookedNanos = nowNanos;
        members.values().forEach(entry -> {
            boolean here = nowNanos - entry.heardNanos < SILENCE_TIMEOUT.toNanos();
            if (entry.here != here || stalled) {
                entry.here = here;
                entry.sinceNanos = nowNanos;
                entry.seatedNanos = nowNanos;
            }
        });
        members.entrySet()
                .removeIf(entry -> !entry.getValue().here
                        && !voters.contains(entry.getKey())
                        && nowNanos - entry.getValue().sinceNanos > FORGET_DELAY.toNanos());
        return stalled ? pauseNanos : 0;
    }

    /** Notes where members run, so that it is still known when they are gone. */
    void locate(Contacts contacts) {
        members.forEach((id, entry) -> entry.location = contacts.locationOf(id).orElse(entry.location));
    }

    /** Returns how many members are here. */
    public int countHere() {
        int here = 0;
        for (Entry entry : members.values()) {
            here += entry.here ? 1 : 0;
        }
        return here;
    }

    /** Gives these members time to take their seats in a new generation. */
    public void begins(Collection<String> voters, long nowNanos) {
        members.forEach((id, entry) -> {
            if (voters.contains(id)) {
                entry.seatedNanos = nowNanos;
            }
        });
    }

    /** Forgets all members. What they said was about another group. */
    void clear() {
        members.clear();
    }

    /** Returns all members that were heard within the last minute, and all voters. */
    List<VoterSelection.Candidate> candidates(long nowNanos, Predicate<String> isFounder) {
        return members.entrySet().stream()
                .map(each -> new VoterSelection.Candidate(
                        each.getKey(),
                        isFounder.test(each.getKey()),
                        each.getValue().here,
                        Duration.ofNanos(nowNanos - each.getValue().sinceNanos),
                        each.getValue().intent,
                        Duration.ofNanos(nowNanos - each.getValue().seatedNanos),
                        each.getValue().location))
                .toList();
    }

    /** Whether a member had the seat that it should have when it spoke last. */
    public boolean hasSeat(String id) {
        Entry entry = members.get(id);
        return entry != null && entry.seated;
    }

    /** Returns what a member has said last. */
    public Intent intentOf(String id) {
        Entry entry = members.get(id);
        return entry == null ? Intent.STAYS : entry.intent;
    }

    /** Whether the member was heard within the last minute. */
    public boolean isKnown(String id) {
        return members.containsKey(id);
    }

    public boolean isHere(String id) {
        Entry entry = members.get(id);
        return entry != null && entry.here;
    }

    /** Returns for how long a member has not been here; zero if it is here, or was never heard. */
    public Duration awayFor(String id, long nowNanos) {
        Entry entry = members.get(id);
        return entry == null || entry.here ? Duration.ZERO : Duration.ofNanos(nowNanos - entry.sinceNanos);
    }

    /** Returns the members that have not said that they leave, also those that are silent. */
    Stream<String> staying() {
        return members.entrySet().stream()
                .filter(each -> !each.getValue().intent.isGoing())
                .map(Map.Entry::getKey);
    }
}
