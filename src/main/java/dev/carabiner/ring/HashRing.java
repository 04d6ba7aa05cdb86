package dev.carabiner.ring;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A consistent-hash ring, which assigns each key to a member. Immutable, so all threads may share
 * one snapshot; a change of members creates another ring. Looking up an owner takes a few
 * nanoseconds for any number of members. It allocates nothing beyond what the hash does
 * ({@link RingHash#XXH3}: nothing).
 */
public final class HashRing {
    /** The maximum number of virtual nodes per unit of weight. */
    public static final int MAX_VIRTUAL_NODES = 4096;

    /** The maximum number of members of a ring. */
    public static final int MAX_MEMBERS = PointTable.MAX_OWNERS;

    /** The maximum number of points of a ring, of all members together; they take about 300 MiB. */
    public static final int MAX_POINTS = 1 << 24;

    /** If one member in this many has changed, rebuilding the ring is faster than editing it. */
    private static final int REDRAW_FROM = 25;

    private final RingHash hash;
    private final Placement placement;
    private final Roster roster;
    private final Owners owners;
    private final RingMember[] members; // The members of {@code owners}; an array saves the lookup one indirection.
    private final PointTable points;

    // Computed at first use, perhaps by two threads at once. Both get the same result, and see
    // it complete.
    private @Nullable ReplicaWalk walk;
    private @Nullable Long digest;

    private HashRing(RingHash hash, Placement placement, Roster roster, Owners owners, PointTable points) {
        this.hash = hash;
        this.placement = placement;
        this.roster = roster;
        this.owners = owners;
        this.members = owners.members();
        this.points = points;
    }

    /**
     * Builds the ring of these members, in any order. Without members the ring is empty, and no key
     * has an owner.
     *
     * @param virtualNodes points per unit of weight, 1 to {@link #MAX_VIRTUAL_NODES}
     * @throws IllegalArgumentException if a name occurs twice or a bound of the ring is exceeded
     */
    public static HashRing of(RingHash hash, int virtualNodes, Collection<RingMember> members) {
        return of(hash, hash, virtualNodes, members);
    }

    static HashRing of(RingHash hash, Placement placement, int virtualNodes, Collection<RingMember> members) {
        return of(hash, placement, Roster.of(virtualNodes, members));
    }

    private static HashRing of(RingHash hash, Placement placement, Roster roster) {
        Owners owners = Owners.of(roster.members());
        PointTable points = PointTable.of(roster.points(placement), owners);
        return new HashRing(hash, placement, roster, owners, points);
    }

    /**
     * The ring with one more member, or with this member instead of the one with the same name.
     * Equal to a ring built anew, but costs only as much as the member's own points, and shares the
     * rest with this ring.
     *
     * @throws IllegalArgumentException if a bound of the ring would be exceeded
     */
    public HashRing with(RingMember member) {
        int index = roster.indexOf(member.name());
        if (index >= 0) {
            return replaced(index, member);
        }
        Roster next = roster.with(~index, member);
        long[] added = next.pointsOf(member, placement);
        if (!points.fits(points.size() + added.length)) {
            return of(hash, placement, next);
        }
        int owner = owners.free();
        Owners nextOwners = owners.with(owner, member);
        return new HashRing(hash, placement, next, nextOwners, points.with(owner, added, nextOwners));
    }

    /**
     * Changes the weight or zone of a member. The points of the smaller weight are the first of
     * those of the greater one.
     */
    private HashRing replaced(int index, RingMember member) {
        RingMember old = roster.members().get(index);
        if (old.equals(member)) {
            return this;
        }
        Roster next = roster.without(index).with(index, member);
        int before = old.points(virtualNodes());
        int after = member.points(virtualNodes());
        if (!points.fits(points.size() + after - before)) {
            return of(hash, placement, next);
        }
        int owner = owners.of(old);
        Owners nextOwners = owners.with(owner, member);
        long[] all = placement.pointsOf(member.name(), Math.max(before, after));
        long[] difference = Arrays.copyOfRange(all, Math.min(before, after), all.length);
        PointTable nextPoints =
                after >= before ? points.with(owner, difference, nextOwners) : points.without(owner, difference);
        return new HashRing(hash, placement, next, nextOwners, nextPoints);
    }

    /**
     * The ring without the member of this name, or this ring if it has none. Costs as much as
     * {@link #with}.
     */
    public HashRing without(String name) {
        int index = roster.indexOf(name);
        if (index < 0) {
            return this;
        }
        RingMember member = roster.members().get(index);
        Roster next = roster.without(index);
        long[] removed = roster.pointsOf(member, placement);
        if (!points.fits(points.size() - removed.length)) {
            return of(hash, placement, next);
        }
        int owner = owners.of(member);
        return new HashRing(hash, placement, next, owners.without(owner), points.without(owner, removed));
    }

    /**
     * The ring of these members, with the same hash and virtual nodes. Cheap if few members differ
     * from those of this ring; built anew if many do.
     *
     * @throws IllegalArgumentException if a name occurs twice or a bound of the ring is exceeded
     */
    public HashRing withMembers(Collection<RingMember> next) {
        Roster wanted = Roster.of(virtualNodes(), next);
        List<RingMember> changed = wanted.without(roster::contains);
        List<RingMember> gone = roster.without(member -> wanted.indexOf(member.name()) >= 0);
        if ((changed.size() + gone.size()) * REDRAW_FROM > wanted.members().size()) {
            return of(hash, placement, wanted);
        }
        HashRing ring = this;
        for (RingMember member : gone) {
            ring = ring.without(member.name());
        }
        for (RingMember member : changed) {
            ring = ring.with(member);
        }
        return ring;
    }

    public RingHash hash() {
        return hash;
    }

    /** Virtual nodes per unit of weight. */
    public int virtualNodes() {
        return roster.virtualNodes();
    }

    /** The members, in order of name. */
    public List<RingMember> members() {
        return roster.members();
    }

    public boolean isEmpty() {
        return roster.members().isEmpty();
    }

    /** The hash of a key, as 64 unsigned bits. Any text is a key, including the empty one. */
    public long hashOf(CharSequence key) {
        return placement.hashOf(key);
    }

    /**
     * The member that owns the key.
     *
     * @throws IllegalStateException if the ring is empty
     */
    public RingMember owner(CharSequence key) {
        return ownerOfHash(placement.hashOf(key));
    }

    /**
     * The member that owns the keys with this hash.
     *
     * @throws IllegalStateException if the ring is empty
     */
    public RingMember ownerOfHash(long keyHash) {
        if (roster.members().isEmpty()) {
            throw new IllegalStateException("the ring has no members, so no member owns a key");
        }
        return members[points.ownerAfter(keyHash)];
    }

    /**
     * The replicas of a key: min(count, members) distinct members. The owner comes first, then one
     * member of each other zone, then the rest. Empty if the ring is empty. The list for a count
     * starts with the list for any smaller count.
     *
     * <p>This walks the ring, because a table of replicas would be several times its size. A zone with
     * few members makes the walk long.
     *
     * @throws IllegalArgumentException if the count is below 1
     */
    public List<RingMember> replicas(CharSequence key, int count) {
        return replicasOfHash(placement.hashOf(key), count);
    }

    /**
     * As {@link #replicas}, for the keys with this hash.
     *
     * @throws IllegalArgumentException if the count is below 1
     */
    public List<RingMember> replicasOfHash(long keyHash, int count) {
        requireCount(count);
        return isEmpty() ? List.of() : replicaWalk().from(points.after(keyHash), count);
    }

    /**
     * A hash of everything that decides which member owns a key: hash function, virtual nodes, and
     * name, weight and zone of each member. Equal on all cluster members that see the same ring,
     * regardless of the order of changes.
     */
    public long digest() {
        Long known = digest;
        if (known == null) {
            known = roster.digest(hash);
            digest = known;
        }
        return known;
    }

    /**
     * Finds exactly the ranges of keys that have another owner in the next ring. They are as few as
     * possible, in order of their start; a range that wraps around comes last. Owners are compared
     * by name.
     *
     * @throws IllegalArgumentException if the rings hash keys differently, because then their
     *     ranges cannot be compared
     */
    public List<MovedRange> diff(HashRing next) {
        requireSameKeys(next);
        return RangeDiff.ofOwners(this, next);
    }

    /**
     * As {@link #diff}, but for lists of {@code count} replicas: finds exactly the ranges of keys
     * that have other replicas in the next ring, or the same ones in another order.
     *
     * @throws IllegalArgumentException if the rings hash keys differently, or the count is below 1
     */
    public List<MovedReplicas> diffReplicas(HashRing next, int count) {
        requireSameKeys(next);
        requireCount(count);
        return RangeDiff.ofReplicas(this, next, count);
    }

    private void requireSameKeys(HashRing next) {
        if (!placement.equals(next.placement)) {
            throw new IllegalArgumentException(
                    "hash: " + next.hash.label() + " (expected: " + hash.label() + ", as in this ring)");
        }
    }

    private static void requireCount(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("count: " + count + " (expected: at least 1)");
        }
    }

    /**
     * Measures how evenly the ring distributes its keys: exact, and linear in the number of points.
     */
    public RingBalance balance() {
        return RingBalance.of(this);
    }

    PointTable points() {
        return points;
    }

    Owners owners() {
        return owners;
    }

    ReplicaWalk replicaWalk() {
        ReplicaWalk known = walk;
        if (known == null) {
            known = new ReplicaWalk(owners);
            walk = known;
        }
        return known;
    }

    /** Two rings are equal if they have equal members, the same hash and the same virtual nodes. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof HashRing that && placement.equals(that.placement) && roster.equals(that.roster);
    }

    @Override
    public int hashCode() {
        return Objects.hash(placement, roster);
    }

    @Override
    public String toString() {
        return "HashRing[" + hash.label() + ", " + virtualNodes() + " virtual nodes, "
                + roster.members().size() + " members, digest " + RingHash.hex(digest()) + "]";
    }
}
