package dev.carabiner;

import dev.carabiner.internal.member.MemberRing;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.MovedRange;
import dev.carabiner.ring.RingMember;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A change from one ring to the next. The ring also gets a new version for other reasons, such as a
 * new owner of the locks, so a change may move no keys.
 *
 * @param previous the version before the change
 * @param version the version after it: greater than {@code previous}, and by more than one if
 *     several changes came at once, or if the cluster has lost or recovered its state
 */
public record RingChange(long previous, long version, HashRing before, HashRing after) {
    static RingChange between(MemberRing.Snapshot before, MemberRing.Snapshot after) {
        return new RingChange(before.version(), after.version(), before.ring(), after.ring());
    }

    /** The names of the members that entered the ring with this change, in order. */
    public List<String> joined() {
        return without(after.members(), before.members());
    }

    /** The names of the members that left the ring with this change, in order. */
    public List<String> left() {
        return without(before.members(), after.members());
    }

    /**
     * The ranges of hashes that changed owner, merged into as few as possible. Each call computes
     * them anew.
     */
    public List<MovedRange> moved() {
        return before.diff(after);
    }

    /**
     * Whether this change gave the key another owner. Its other replicas can change although this is
     * false: see {@link #added} and {@link #removed}.
     */
    public boolean moved(String key) {
        if (before.isEmpty() || after.isEmpty()) {
            return before.isEmpty() != after.isEmpty();
        }
        return !before.owner(key).name().equals(after.owner(key).name());
    }

    /**
     * The names of the members that have become replicas of the key, and so need a copy of it. They
     * are in the order of {@link Ring#replicas}.
     *
     * @param replicas how many members keep each key, at least 1
     */
    public List<String> added(String key, int replicas) {
        return without(after.replicas(key, replicas), before.replicas(key, replicas));
    }

    /**
     * The names of the members that are no longer replicas of the key, also those that have left the
     * ring. They are in the order that they had before.
     *
     * @param replicas how many members keep each key, at least 1
     */
    public List<String> removed(String key, int replicas) {
        return without(before.replicas(key, replicas), after.replicas(key, replicas));
    }

    private static List<String> without(List<RingMember> members, List<RingMember> others) {
        Set<String> excluded = others.stream().map(RingMember::name).collect(Collectors.toSet());
        return members.stream()
                .map(RingMember::name)
                .filter(name -> !excluded.contains(name))
                .toList();
    }
}
