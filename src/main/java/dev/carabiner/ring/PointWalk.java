package dev.carabiner.ring;

/** A walk around the circle from point to point, which never ends. For one thread. */
final class PointWalk {
    private final long[][] segments;
    private final int width;

    private int number;
    private long[] segment;
    private int index;
    private int size;

    PointWalk(long[][] segments, int width, int number, int index) {
        this.segments = segments;
        this.width = width;
        this.number = number;
        this.segment = segments[number];
        this.index = index;
        this.size = Segment.size(segment);
        skipToPoint();
    }

    /** The point, unsigned. */
    long point() {
        return ((long) number << width) | Segment.offset(segment, index);
    }

    int owner() {
        return Segment.owner(segment, index);
    }

    /** Moves to the next point; after the last comes the first. */
    void next() {
        index++;
        skipToPoint();
    }

    /** Returns the owner of this point, and moves to the next. */
    int passOwner() {
        int owner = owner();
        next();
        return owner;
    }

    /**
     * Whether both walks are at the first point of the same segment object, so that they have the
     * whole segment in common.
     */
    @SuppressWarnings("ReferenceEquality")
    boolean startsSameSegmentAs(PointWalk other) {
        return index == 0 && other.index == 0 && segment == other.segment;
    }

    /** The last point of the segment, unsigned. */
    long lastOfSegment() {
        return ((long) number << width) | Segment.offset(segment, size - 1);
    }

    /**
     * Moves to the first point behind the segment.
     *
     * @return the number of points that it passed
     */
    int leaveSegment() {
        int passed = size - index;
        index = size;
        skipToPoint();
        return passed;
    }

    private void skipToPoint() {
        // Stop after one round. A walk of a table with points always finds one.
        for (int skipped = 0; index == size && skipped <= segments.length; skipped++) {
            number = number + 1 == segments.length ? 0 : number + 1;
            segment = segments[number];
            index = 0;
            size = Segment.size(segment);
        }
    }
}
