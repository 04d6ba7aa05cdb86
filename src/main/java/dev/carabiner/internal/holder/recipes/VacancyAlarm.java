package dev.carabiner.internal.holder.recipes;

import dev.carabiner.internal.base.timing.LogRate;
import dev.carabiner.internal.base.trouble.TroubleLog;
import dev.carabiner.internal.protocol.PartitionLocks;
import java.time.Duration;
import java.util.List;

/** Warns once a minute of partitions that run nowhere, and says why. Owned by the holder's context. */
final class VacancyAlarm {
    /** Longer than any move, and than any participant leaves a partition to the others. */
    static final Duration VACANCY_LIMIT = Duration.ofSeconds(20);

    private static final String UNTAKEN = "no participant takes them";

    private final PartitionLocks locks;
    private final TroubleLog log;
    private final LogRate rate = LogRate.onceAMinute();
    private String cause = UNTAKEN;

    VacancyAlarm(PartitionLocks locks, TroubleLog log) {
        this.locks = locks;
        this.log = log;
    }

    /** Notes why this participant did not get a partition that was free, since the last check. */
    void refused(String why) {
        cause = why;
    }

    /** Warns that the members have no room for the place of this participant. */
    void placeRefused(String why, long nowNanos) {
        if (rate.allows(nowNanos)) {
            log.state("cannot take part in the partitions of " + locks.name() + ": " + why);
        }
    }

    /** @param vacant the partitions that have been free for {@link #VACANCY_LIMIT} */
    void check(List<Integer> vacant, long nowNanos) {
        if (!vacant.isEmpty() && rate.allows(nowNanos)) {
            log.state(vacant.size() + " of " + locks.count() + " partitions run nowhere, such as "
                    + locks.partition(vacant.get(0)) + ": " + cause);
        }
        cause = UNTAKEN;
    }
}
