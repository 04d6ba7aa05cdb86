package dev.carabiner.bench;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.bench.report.Aim;
import dev.carabiner.bench.report.Chart;
import dev.carabiner.bench.report.Figure;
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
        return show(work, contest.play(List.of(sides), warmUp.dividedBy(sides.length)));
    }

    /** Prints the table of these results, adds it to the chart, and returns them. */
    List<Series> show(String work, List<Series> results) {
        figures.table(work, results);
        chart.add(work, results);
        return results;
    }

    /** Notes the ratio of a figure for an aim. */
    void compare(Aim aim, Figure figure, Series ours, Series yardstick) {
        figures.aim(aim, ours.values(figure).over(yardstick.values(figure)));
    }

    static String counted(int count, String things) {
        return String.format(Locale.ROOT, "%,d %s", count, things);
    }
}
