package dev.carabiner;

import dev.carabiner.internal.member.MemberRing;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.MovedRange;
import dev.carabiner.ring.RingMember;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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
        return without(after, before);
    }

    /** The names of the members that left the ring with this change, in order. */
    public List<String> left() {
        return without(before, after);
    }

    /**
     * The ranges of hashes that changed owner, merged into as few as possible. Each call computes
     * them anew.
     */
    public List<MovedRange> moved() {
        return before.diff(after);
    }

    /** Whether this change gave the key another owner. */
    public boolean moved(String key) {
        if (before.isEmpty() || after.isEmpty()) {
            return before.isEmpty() != after.isEmpty();
        }
        return !before.owner(key).name().equals(after.owner(key).name());
    }

    private static List<String> without(HashRing ring, HashRing other) {
        Set<String> names = new TreeSet<>(names(ring));
        names.removeAll(names(other));
        return List.copyOf(names);
    }

    private static Set<String> names(HashRing ring) {
        return ring.members().stream().map(RingMember::name).collect(Collectors.toSet());
    }
}
