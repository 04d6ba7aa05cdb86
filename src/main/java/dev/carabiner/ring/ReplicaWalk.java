package dev.carabiner.ring;

import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/**
 * Walks on from a point and collects distinct members: first one of each zone, in the order met,
 * then the others in the order met. (Cassandra's rule for racks.) Immutable.
 */
final class ReplicaWalk {
    /** Up to this many replicas, a search of the list replaces marks, which would need memory. */
    private static final int FEW = 8;

    private static final int STRETCH_LENGTH = 32;

    private final RingMember[] members; // By owner.
    private final int[] zones; // By owner.
    private final int memberCount;
    private final int zoneCount;

    ReplicaWalk(Owners owners) {
        this.members = owners.members();
        this.zones = new int[members.length];
        Map<Optional<String>, Integer> numbers = new HashMap<>();
        int count = 0;
        for (int owner = 0; owner < zones.length; owner++) {
            if (owners.isTaken(owner)) {
                zones[owner] = numbers.computeIfAbsent(members[owner].zone(), zone -> numbers.size());
                count++;
            }
        }
        this.memberCount = count;
        this.zoneCount = numbers.size();
    }

    /** Collects min(count, members) members, the owner of the point first. */
    List<RingMember> from(PointWalk point, int count) {
        return valuesOf(choose(point::passOwner, count), members);
    }

    /**
     * Returns the replicas by the index of a point, as the value of each member.
     *
     * <p>A walk from each point would take quadratic time if one zone has few points. But beyond any
     * later point, a walk can only choose members that are replicas there. So this cuts the circle into
     * short stretches, and appends to each the replicas at its end. No walk leaves its stretch.
     */
    <T> IntFunction<List<T>> byPoint(PointTable points, int count, T[] values) {
        int[] owners = IntStream.generate(points.walk()::passOwner)
                .limit(points.size())
                .toArray();
        int length = STRETCH_LENGTH + Math.min(count, memberCount);
        int[][] stretches = new int[Math.ceilDiv(owners.length, length)][];
        IntStream beyond = Arrays.stream(owners); // After the last point comes the first.
        for (int i = stretches.length - 1; i >= 0; i--) {
            IntStream own = Arrays.stream(owners, i * length, Math.min((i + 1) * length, owners.length));
            stretches[i] = IntStream.concat(own, beyond.distinct()).toArray();
            int[] replicas = choose(IntBuffer.wrap(stretches[i])::get, count);
            beyond = Arrays.stream(stretches[i]).filter(owner -> isAmong(owner, replicas, 0, replicas.length));
        }
        return point -> {
            IntBuffer walk = IntBuffer.wrap(stretches[point / length]).position(point % length);
            return valuesOf(choose(walk::get, count), values);
        };
    }

    private static <T> List<T> valuesOf(int[] owners, T[] values) {
        return switch (owners.length) {
            case 1 -> List.of(values[owners[0]]);
            case 2 -> List.of(values[owners[0]], values[owners[1]]);
            case 3 -> List.of(values[owners[0]], values[owners[1]], values[owners[2]]);
            default -> Arrays.stream(owners).mapToObj(owner -> values[owner]).toList();
        };
    }

    /** Returns the first owner of each zone that the walk meets, followed by the others. */
    private int[] choose(IntSupplier walk, int count) {
        int[] found = new int[Math.min(count, memberCount)];
        if (found.length > FEW) {
            many(walk, found);
        } else {
            few(walk, found);
        }
        return found;
    }

    private void few(IntSupplier walk, int[] found) {
        int apart = Math.min(found.length, zoneCount);
        int nextApart = 0;
        int nextOther = apart;
        while (nextApart < apart || nextOther < found.length) {
            int owner = walk.getAsInt();
            if (isAmong(owner, found, 0, nextApart) || isAmong(owner, found, apart, nextOther)) {
                continue;
            }
            if (!isZoneAmong(zones[owner], found, nextApart)) {
                found[nextApart++] = owner;
            } else if (nextOther < found.length) {
                found[nextOther++] = owner;
            }
        }
    }

    private static boolean isAmong(int owner, int[] found, int from, int to) {
        for (int i = from; i < to; i++) {
            if (found[i] == owner) {
                return true;
            }
        }
        return false;
    }

    private boolean isZoneAmong(int zone, int[] found, int to) {
        for (int i = 0; i < to; i++) {
            if (zones[found[i]] == zone) {
                return true;
            }
        }
        return false;
    }

    private void many(IntSupplier walk, int[] found) {
        int apart = Math.min(found.length, zoneCount);
        int nextApart = 0;
        int nextOther = apart;
        BitSet seenMembers = new BitSet(members.length);
        BitSet seenZones = new BitSet(zoneCount);
        while (nextApart < apart || nextOther < found.length) {
            int owner = walk.getAsInt();
            if (seenMembers.get(owner)) {
                continue;
            }
            seenMembers.set(owner);
            if (!seenZones.get(zones[owner])) {
                seenZones.set(zones[owner]);
                found[nextApart++] = owner;
            } else if (nextOther < found.length) {
                found[nextOther++] = owner;
            }
        }
    }
}
