package dev.carabiner;

import io.vertx.core.Future;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A handler that the participants of a group share, so that it sees a partition that runs twice. */
public final class RecordedPartitions implements PartitionHandler {
    private final Set<Integer> running = ConcurrentHashMap.newKeySet();
    private final List<Integer> overlaps = new CopyOnWriteArrayList<>();
    private final AtomicInteger starts = new AtomicInteger();

    /** Whether these participants run so many partitions, in shares that differ by at most one. */
    public static boolean isEven(List<Partitions> group, int count) {
        IntSummaryStatistics shares =
                group.stream().mapToInt(one -> one.running().size()).summaryStatistics();
        return shares.getSum() == count && shares.getMax() - shares.getMin() <= 1;
    }

    @Override
    public Future<Void> start(int partition, Lease lease) {
        starts.incrementAndGet();
        if (!running.add(partition)) {
            overlaps.add(partition);
        }
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> stop(int partition) {
        running.remove(partition);
        return Future.succeededFuture();
    }

    public List<Integer> overlaps() {
        return overlaps;
    }

    public int starts() {
        return starts.get();
    }
}
