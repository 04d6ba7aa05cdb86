package dev.carabiner.ring;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Compares two rings in one walk around both, and finds where they assign different values to keys.
 * Linear in the number of points, and faster where the rings share segments. Adjacent ranges with
 * the same values are joined, also over the top of the circle, so there is no shorter list.
 *
 * @param <T> the value that a ring assigns to a key
 */
final class RangeDiff<T> {
    private final Side<T> before;
    private final Side<T> after;
    /**
     * Whether both rings assign the same values to the keys of a shared segment, whatever follows
     * the segment.
     */
    private final boolean sharing;

    private final List<Arc<T>> arcs = new ArrayList<>();

    private RangeDiff(Side<T> before, Side<T> after, boolean sharing) {
        this.before = before;
        this.after = after;
        this.sharing = sharing;
    }

    /**
     * The values that the two rings assign to the keys from {@code start}, included, to
     * {@code end}, excluded. All keys if these are equal.
     */
    record Arc<T>(long start, long end, T from, T to) {
        boolean isContinuedBy(Arc<T> next) {
            return end == next.start && from.equals(next.from) && to.equals(next.to);
        }
    }

    /**
     * The ranges where the names of the owners differ, in order of start; a range over the top
     * comes last.
     */
    static List<MovedRange> ofOwners(HashRing before, HashRing after) {
        // Use one object per name, so that most comparisons end at the reference.
        Map<String, Optional<String>> names = new HashMap<>();
        RangeDiff<Optional<String>> diff = new RangeDiff<>(
                ownersOf(before, names), ownersOf(after, names), before.points().isLike(after.points()));
        return diff.arcs().stream()
                .map(arc -> new MovedRange(arc.start, arc.end, arc.from, arc.to))
                .toList();
    }

    /**
     * The ranges where the names of the replicas differ, in order of start; a range over the top
     * comes last.
     */
    static List<MovedReplicas> ofReplicas(HashRing before, HashRing after, int count) {
        RangeDiff<List<String>> diff = new RangeDiff<>(replicasOf(before, count), replicasOf(after, count), false);
        return diff.arcs().stream()
                .map(arc -> new MovedReplicas(arc.start, arc.end, arc.from, arc.to))
                .toList();
    }

    private static Side<Optional<String>> ownersOf(HashRing ring, Map<String, Optional<String>> names) {
        List<Optional<String>> nameByOwner = new ArrayList<>();
        for (RingMember member : ring.owners().members()) {
            nameByOwner.add(names.computeIfAbsent(member.name(), Optional::of));
        }
        return new Side<>(ring, Optional.empty(), (walk, index) -> nameByOwner.get(walk.owner()));
    }

    private static Side<List<String>> replicasOf(HashRing ring, int count) {
        String[] names =
                Arrays.stream(ring.owners().members()).map(RingMember::name).toArray(String[]::new);
        IntFunction<List<String>> replicas = ring.replicaWalk().byPoint(ring.points(), count, names);
        return new Side<>(ring, List.of(), (walk, index) -> replicas.apply(index));
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private List<Arc<T>> arcs() {
        if (before.size == 0 && after.size == 0) {
            return List.of();
        }
        long last = lastPoint();
        long start = last; // The first stretch runs over the top, from the last point to the first.
        boolean more = true;
        while (more) {
            long end;
            if (sharing && before.isAtSameSegmentAs(after)) {
                end = before.walk.lastOfSegment();
                before.passSegment();
                after.passSegment();
            } else {
                end = nextPoint();
                addUnlessSame(start, end);
                before.pass(end);
                after.pass(end);
            }
            start = end;
            more = end != last;
        }
        closeCircle(last);
        return arcs;
    }

    private long lastPoint() {
        if (before.size == 0 || after.size == 0) {
            return (before.size == 0 ? after : before).lastPoint;
        }
        return maxUnsigned(before.lastPoint, after.lastPoint);
    }

    private long nextPoint() {
        if (before.isPassed() || after.isPassed()) {
            return (before.isPassed() ? after : before).nextPoint();
        }
        return minUnsigned(before.nextPoint(), after.nextPoint());
    }

    /**
     * Records the stretch from start to end if the rings differ there. No point lies between, so
     * each ring assigns the value of its next point to all keys of the stretch.
     */
    private void addUnlessSame(long start, long end) {
        T from = before.label;
        T to = after.label;
        if (!from.equals(to)) {
            addOrExtend(new Arc<>(start, end, from, to));
        }
    }

    private void addOrExtend(Arc<T> arc) {
        int last = arcs.size() - 1;
        if (last >= 0 && arcs.get(last).isContinuedBy(arc)) {
            arcs.set(last, new Arc<>(arcs.get(last).start, arc.end, arc.from, arc.to));
        } else {
            arcs.add(arc);
        }
    }

    private void closeCircle(long last) {
        if (arcs.isEmpty() || arcs.get(0).start != last) {
            return;
        }
        Arc<T> first = arcs.get(0);
        if (first.start == first.end) {
            // The start of the walk has no meaning here: all full circles are written alike.
            arcs.set(0, new Arc<>(0, 0, first.from, first.to));
            return;
        }
        addOrExtend(arcs.remove(0));
    }

    private static long maxUnsigned(long a, long b) {
        return Long.compareUnsigned(a, b) >= 0 ? a : b;
    }

    private static long minUnsigned(long a, long b) {
        return Long.compareUnsigned(a, b) <= 0 ? a : b;
    }

    private interface Labels<T> {
        /** The value at the point of this walk, which is the point of this index. */
        T at(PointWalk walk, int index);
    }

    /** One of the two rings, with the progress of the walk on it. */
    private static final class Side<T> {
        private final int size;
        private final long lastPoint;
        private final PointWalk walk;
        private final Labels<T> labels;
        private T label;
        private int passed;

        /** @param none the value that a ring without points assigns to keys */
        Side(HashRing ring, T none, Labels<T> labels) {
            this.size = ring.points().size();
            this.walk = ring.points().walk();
            this.lastPoint = ring.points().last();
            this.labels = labels;
            this.label = size == 0 ? none : labels.at(walk, 0);
        }

        boolean isPassed() {
            return passed == size;
        }

        long nextPoint() {
            return walk.point();
        }

        void pass(long point) {
            if (isPassed() || walk.point() != point) {
                return;
            }
            do {
                walk.next(); // After the last point comes the first, whose label also holds over the top.
                passed++;
            } while (!isPassed() && walk.point() == point);
            label = labels.at(walk, passed % size);
        }

        boolean isAtSameSegmentAs(Side<T> other) {
            return !isPassed() && !other.isPassed() && walk.startsSameSegmentAs(other.walk);
        }

        void passSegment() {
            passed += walk.leaveSegment();
            label = labels.at(walk, passed % size);
        }
    }
}
