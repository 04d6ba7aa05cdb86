package dev.carabiner.sim.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets 200 participants join on 1,024 partitions, at a member that is slow to serve them. */
@Tag("slow")
class LargeGroupSimulationTest {
    private static final int COUNT = 1_024;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shares_areEvenTenSecondsAfterTheLastJoin_andFailingStartsMoveInAMinute(long seed) {
        SpreadCluster cluster = new SpreadCluster(seed);
        SpreadWork work = new SpreadWork(cluster);
        SpreadCluster.Host member = cluster.start();
        cluster.scheduler.runFor(Duration.ofSeconds(5));
        cluster.requestCost = Duration.ofNanos(300_000);
        for (int i = 0; i < 200; i++) {
            work.join(cluster.connect(member), COUNT);
            cluster.scheduler.runFor(Duration.ofMillis(25));
        }
        int even = secondsUntil(
                cluster,
                () -> runsAll(work) && shares(work).getMax() - shares(work).getMin() <= 1);
        assertThat(even).isLessThanOrEqualTo(10);

        work.join(cluster.connect(member), COUNT).broken = true;
        assertThat(secondsUntil(cluster, () -> !runsAll(work))).isLessThanOrEqualTo(10);
        assertThat(secondsUntil(cluster, () -> runsAll(work))).isLessThanOrEqualTo(50);
    }

    private static IntSummaryStatistics shares(SpreadWork work) {
        return work.present().stream()
                .mapToInt(worker -> worker.running().size())
                .summaryStatistics();
    }

    private static boolean runsAll(SpreadWork work) {
        return shares(work).getSum() == COUNT;
    }

    private static int secondsUntil(SpreadCluster cluster, BooleanSupplier condition) {
        int seconds = 0;
        for (; seconds < 70 && !condition.getAsBoolean(); seconds++) {
            cluster.scheduler.runFor(Duration.ofSeconds(1));
        }
        return seconds;
    }
}
