package dev.carabiner.internal.holder.recipes;

import dev.carabiner.internal.base.timing.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * Decides how many partitions one participant runs, and which free ones it tries to acquire. It has
 * no clock, thread or I/O.
 *
 * <p>A participant's <b>quota</b> is an equal share, and the oldest participants get the remainder
 * of the division. So a join raises no quota and a leave lowers none, and no partition moves
 * between two participants that stay.
 *
 * <p>A participant <b>rests</b> if a start has failed and it runs nothing. It then takes only what
 * the others have left free for long, so that a healthy one adopts the partitions first.
 */
final class PartitionShare {
    /** How long a partition must be free before a participant adopts it, above its quota. */
    static final Duration ADOPTION_DELAY = Duration.ofSeconds(5);
    /** How long a failed partition is left to other participants, so that they can adopt it. */
    static final Duration RETRY_DELAY = Duration.ofSeconds(15);
    /** How long a newcomer leaves a free partition to the older participants. It may be the next to crash. */
    static final Duration YIELD_DELAY = Duration.ofMillis(200);

    /** The maximum number of partitions that a participant requests at once. */
    private static final int BATCH_LIMIT = 128;

    private static final double GOLDEN_RATIO = 1.618_034;

    private final int count;
    private final Map<Integer, Long> freeSinceNanos = new HashMap<>();
    private final Map<Integer, Long> failedNanos = new HashMap<>();
    /** Spaces out the offers of adopted partitions to the others, who may have recovered. */
    private final Backoff offerBackoff = new Backoff(Duration.ofSeconds(30), Duration.ofMinutes(10));

    /** No longer than the pauses between offers, so a recovered participant takes the next one. */
    private final Backoff restBackoff = new Backoff(Duration.ofSeconds(30), Duration.ofMinutes(5));

    private long restEndNanos;
    private int rank;
    private int participants = 1;
    private boolean isNew;
    private int adopted;
    private long offerNanos;

    PartitionShare(int count) {
        this.count = count;
    }

    /** Records a new group, in which {@code older} participants are older than this one. */
    void onGroupChanged(int older, int all) {
        rank = older;
        participants = all;
        adopted = 0;
        offerBackoff.reset();
        freeSinceNanos.clear();
    }

    /** Records whether this participant has yet to show that it stays. */
    void setNew(boolean isNew) {
        this.isNew = isNew;
    }

    /** Whether the last choice left a partition to the older participants, for a moment only. */
    boolean yields(long nowNanos) {
        return freeSinceNanos.keySet().stream().anyMatch(partition -> yields(partition, nowNanos));
    }

    int quota() {
        return count / participants + (rank < count % participants ? 1 : 0);
    }

    /** Returns how many partitions may run here. */
    int limit() {
        return quota() + adopted;
    }

    void failed(int partition, long nowNanos) {
        failedNanos.put(partition, nowNanos);
    }

    /** Begins a rest, unless one is in progress. */
    void rest(long nowNanos) {
        if (!isResting(nowNanos)) {
            restEndNanos = nowNanos + restBackoff.next().toNanos();
        }
    }

    /** Returns the partitions that have been free for so long, as of the last choice. */
    List<Integer> freeFor(Duration time, long nowNanos) {
        return freeSinceNanos.keySet().stream()
                .filter(partition -> isFreeFor(partition, time, nowNanos))
                .sorted()
                .toList();
    }

    /**
     * Returns the free partitions that this participant should try, and adapts the limit.
     *
     * @param running how many partitions it has, including those that are starting
     * @param anyStarted whether one of them has started
     */
    List<Integer> choose(List<Integer> free, int running, boolean anyStarted, long nowNanos) {
        if (anyStarted) {
            restBackoff.reset();
        }
        freeSinceNanos.keySet().retainAll(new HashSet<>(free));
        free.forEach(partition -> freeSinceNanos.putIfAbsent(partition, nowNanos));
        failedNanos.values().removeIf(since -> participants == 1 || nowNanos - since >= RETRY_DELAY.toNanos());
        adopted = Math.max(0, Math.min(adopted, running - quota()));
        if (adopted > 0 && nowNanos - offerNanos >= 0) {
            adopted = 0;
            var _ = offerBackoff.next();
            return List.of();
        }
        // Each participant starts at a different offset, so that few request the same partition.
        List<Integer> candidates = new ArrayList<>(free);
        Collections.rotate(candidates, -offsetAmong(free.size()));
        candidates.removeIf(partition -> failedNanos.containsKey(partition) || yields(partition, nowNanos));
        if (participants > 1 && isResting(nowNanos)) {
            candidates.removeIf(partition -> !isFreeFor(partition, RETRY_DELAY, nowNanos));
        }
        if (running < quota()) {
            return first(candidates, quota() - running);
        }
        if (running > 0 && !anyStarted) {
            return List.of(); // Its own starts may yet fail.
        }
        candidates.removeIf(partition -> !isFreeFor(partition, ADOPTION_DELAY, nowNanos));
        // Each round may double what is adopted, in case few of many participants are healthy.
        List<Integer> chosen =
                first(candidates, Math.max(adopted, (candidates.size() + participants - 1) / participants));
        if (adopted == 0) {
            offerNanos = nowNanos + offerBackoff.peek().toNanos();
        }
        adopted += chosen.size();
        return chosen;
    }

    private int offsetAmong(int free) {
        // In a large group, the participants below their quota have neighbouring ranks. The golden
        // ratio spreads their offsets over all free partitions.
        return participants > GroupPollDelays.SMALL_GROUP
                ? (int) (rank * GOLDEN_RATIO % 1 * free)
                : rank * free / participants;
    }

    private boolean yields(int partition, long nowNanos) {
        return isNew && rank > 0 && !isFreeFor(partition, YIELD_DELAY, nowNanos);
    }

    private boolean isResting(long nowNanos) {
        return restBackoff.failures() > 0 && nowNanos - restEndNanos < 0;
    }

    private boolean isFreeFor(int partition, Duration time, long nowNanos) {
        return nowNanos - freeSinceNanos.getOrDefault(partition, nowNanos) >= time.toNanos();
    }

    private static List<Integer> first(List<Integer> partitions, int most) {
        return partitions.stream().limit(Math.min(most, BATCH_LIMIT)).toList();
    }
}
