package dev.carabiner.internal.base.timing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps a {@link LogRate} for each kind of line, and counts the lines that are left out. Of each
 * kind, the first few different texts are logged. The count of the others is due once a minute,
 * until a minute brings none. Not thread-safe.
 *
 * @param <K> the kind of a line
 */
public final class RepeatedLines<K> {
    public static final Duration INTERVAL = Duration.ofMinutes(1);

    /** Beyond so many kinds, the oldest is forgotten. */
    private static final int KIND_LIMIT = 200;

    private static final int EXAMPLE_LIMIT = 5;

    private final int lineLimit;
    private final Map<K, Repeats> byKind = new LinkedHashMap<>();

    /**
     * The lines of one kind that were left out in a minute.
     *
     * @param examples the first different texts
     */
    public record Summary<K>(K kind, long count, List<String> examples, String last) {}

    private final class Repeats {
        final LogRate rate = new LogRate(lineLimit, INTERVAL);
        final Set<Integer> logged = new HashSet<>(); // Hashes, because a text may be very long.
        final Set<String> examples = new LinkedHashSet<>();
        String last = "";
        long count;
    }

    /** @param lineLimit how many different texts of a kind are logged */
    public RepeatedLines(int lineLimit) {
        this.lineLimit = lineLimit;
    }

    /** Returns whether to log a line. If not, it is counted. Take the {@link #summaries} first, or they are lost. */
    public boolean isNew(K kind, String text, long nowNanos) {
        Repeats repeats = byKind.compute(
                kind, (same, known) -> known == null || known.rate.hasEnded(nowNanos) ? new Repeats() : known);
        if (byKind.size() > KIND_LIMIT) {
            byKind.remove(byKind.keySet().iterator().next());
        }
        if (!repeats.logged.contains(text.hashCode()) && repeats.rate.allows(nowNanos)) {
            repeats.logged.add(text.hashCode());
            return true;
        }
        repeats.count++;
        repeats.last = text;
        if (repeats.examples.size() < EXAMPLE_LIMIT) {
            repeats.examples.add(text);
        }
        return false;
    }

    /** Returns the counts that are due, and begins their next minute. */
    public List<Summary<K>> summaries(long nowNanos) {
        byKind.values().removeIf(repeats -> repeats.count == 0 && repeats.rate.hasEnded(nowNanos));
        List<Summary<K>> due = new ArrayList<>();
        byKind.forEach((kind, repeats) -> {
            if (repeats.rate.hasEnded(nowNanos)) {
                due.add(new Summary<>(kind, repeats.count, List.copyOf(repeats.examples), repeats.last));
                repeats.count = 0;
                repeats.examples.clear();
                repeats.rate.prolong(nowNanos);
            }
        });
        return due;
    }

    /** Returns the kinds that have had a line in their last minute. */
    public Set<K> kinds() {
        return byKind.keySet();
    }
}
