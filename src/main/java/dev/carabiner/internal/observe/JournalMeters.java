package dev.carabiner.internal.observe;

import dev.carabiner.internal.member.MemberStats;
import dev.carabiner.internal.ports.JournalStats;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The metrics of the journal. The journal counts by itself, and its counts are set just before a
 * metrics page is written. Without a data directory, the gauges are NaN and the counts are 0.
 */
final class JournalMeters {
    private static final double NANOS_PER_SECOND = 1e9;

    private static final List<Double> BOUNDS_SECONDS = Stream.concat(
                    JournalStats.SYNC_BOUNDS.stream().map(bound -> bound.toNanos() / NANOS_PER_SECOND),
                    Stream.of(Double.POSITIVE_INFINITY))
            .toList();

    private static final JournalStats NOTHING =
            new JournalStats(0, Collections.nCopies(BOUNDS_SECONDS.size(), 0L), 0, 0, false);

    private volatile Optional<JournalStats> seen = Optional.empty();

    JournalMeters(PrometheusMeterRegistry registry) {
        gauge("carabiner.journal.bytes", JournalStats::bytes)
                .description("Size of the journal in the data directory")
                .register(registry);
        gauge("carabiner.journal.failing", stats -> stats.failing() ? 1 : 0)
                .description("1 while this member cannot write its journal, and so does not vote")
                .register(registry);
        FunctionCounter.builder(
                        "carabiner.journal.failures",
                        this,
                        here -> here.seen.orElse(NOTHING).failures())
                .description("Failed attempts to keep the state of this member in its journal")
                .register(registry);
        // Micrometer has no histogram whose buckets are counted elsewhere.
        Collector syncs = this::syncs;
        registry.getPrometheusRegistry().register(syncs);
    }

    void set(MemberStats member) {
        seen = member.journal();
    }

    private Gauge.Builder<JournalMeters> gauge(String name, ToDoubleFunction<JournalStats> level) {
        return Gauge.builder(
                name, this, here -> here.seen.map(level::applyAsDouble).orElse(Double.NaN));
    }

    private HistogramSnapshot syncs() {
        JournalStats stats = seen.orElse(NOTHING);
        return HistogramSnapshot.builder()
                .name("carabiner_journal_sync_seconds")
                .help("Time to write a frame of the journal and sync it to the disk")
                .dataPoint(HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(BOUNDS_SECONDS, stats.syncs()))
                        .sum(stats.syncNanos() / NANOS_PER_SECOND)
                        .build())
                .build();
    }
}
