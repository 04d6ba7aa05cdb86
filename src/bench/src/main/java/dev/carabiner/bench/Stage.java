package dev.carabiner.bench;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.bench.report.Chart;
import dev.carabiner.bench.report.Figures;
import dev.carabiner.bench.report.Series;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The settings, clusters and reports that all loads of one run share. */
record Stage(Rounds rounds, Bench.Extent extent, Contest contest, Clusters clusters, Figures figures, Chart chart) {
    /** Returns these variants of a load in a full run, and otherwise none. */
    int[] ifFull(int... variants) {
        return extent == Bench.Extent.FULL ? variants : new int[0];
    }

    /** Plays a contest, prints its table, and adds it to the chart. */
    @CanIgnoreReturnValue
    List<Series> play(String work, Side... sides) throws InterruptedException {
        return play(work, Duration.ZERO, sides);
    }

    /** @param warmUp how long the sides work at first, in all */
    @CanIgnoreReturnValue
    List<Series> play(String work, Duration warmUp, Side... sides) throws InterruptedException {
        List<Series> results = contest.play(List.of(sides), warmUp.dividedBy(sides.length));
        figures.table(work, results);
        chart.add(work, results);
        return results;
    }

    static String counted(int count, String things) {
        return String.format(Locale.ROOT, "%,d %s", count, things);
    }
}
