package dev.carabiner.internal.membership;

import dev.carabiner.Member;
import dev.carabiner.internal.ports.LiveMembers;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which entries of the ring register belong to members that are gone. If this member saw
 * another alive under its entry, the other is gone as soon as the failure detector no longer lists
 * it. But a member may register before the failure detector lists it. So an entry that this member
 * never saw alive is gone only if it is still missing after {@link MembershipSettings#joinGrace}.
 *
 * <p>A living member that was removed comes back with the same id and a higher
 * {@link Member#incarnation}, which makes a new entry. So if the failure detectors of two members
 * disagree about a third, they remove it and let it in again at most once in that time.
 */
final class MembershipLiveness {
    private final String selfId;
    private final long graceNanos;

    // Owned by the membership context.
    private final Set<RingEntry> seenAlive = new HashSet<>();
    private final Map<RingEntry, Long> missingSince = new HashMap<>();
    private Set<String> live = Set.of();
    private boolean mayRemoveOthers;
    private long updatedNanos;

    MembershipLiveness(String selfId, Duration grace) {
        this.selfId = selfId;
        this.graceNanos = grace.toNanos();
    }

    private record RingEntry(String id, long incarnation) {
        static RingEntry of(Member member) {
            return new RingEntry(member.id(), member.incarnation());
        }
    }

    /** Records which members are alive now, and which are registered. */
    void update(LiveMembers detector, Collection<Member> registered, long nowNanos) {
        live = Set.copyOf(detector.ids());
        mayRemoveOthers = detector.mayRemoveOthers();
        updatedNanos = nowNanos;
        Set<RingEntry> entries = new HashSet<>();
        for (Member member : registered) {
            RingEntry entry = RingEntry.of(member);
            entries.add(entry);
            if (live.contains(member.id())) {
                seenAlive.add(entry);
                missingSince.remove(entry);
            } else {
                missingSince.putIfAbsent(entry, nowNanos);
            }
        }
        seenAlive.retainAll(entries);
        missingSince.keySet().retainAll(entries);
    }

    /** Whether the failure detector listed this member at the last update. */
    boolean isAlive(Member member) {
        return live.contains(member.id());
    }

    /** Whether this member, which was registered at the last update, is certainly gone. */
    boolean isGone(Member member) {
        RingEntry entry = RingEntry.of(member);
        return isTrusted() && !isAlive(member) && (seenAlive.contains(entry) || untilGoneNanos(entry) <= 0);
    }

    /**
     * How long after the last update the next missing member will count as gone, unless it shows
     * up. Empty if none is missing.
     */
    Optional<Duration> untilNextVerdict() {
        if (!isTrusted()) {
            return Optional.empty();
        }
        return missingSince.keySet().stream()
                .map(this::untilGoneNanos)
                .filter(nanos -> nanos > 0)
                .min(Long::compare)
                .map(Duration::ofNanos);
    }

    /**
     * Whether to judge others by the failure detector's list. A failure detector that does not even
     * list this member is starting or stopping, and does not know the other members either.
     */
    private boolean isTrusted() {
        return mayRemoveOthers && live.contains(selfId);
    }

    private long untilGoneNanos(RingEntry entry) {
        return graceNanos - (updatedNanos - missingSince.getOrDefault(entry, updatedNanos));
    }
}
