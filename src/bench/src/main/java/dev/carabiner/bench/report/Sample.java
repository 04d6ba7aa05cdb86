package dev.carabiner.bench.report;

import java.util.Map;
import java.util.Optional;

/**
 * What one side has measured in one round.
 *
 * @param callers where they were; empty if the side has no leader, or does not tell
 */
public record Sample(Map<Figure, Double> figures, Map<ThreadFigure, Double> byThread, Optional<Place> callers) {
    public Sample {
        figures = Map.copyOf(figures);
        byThread = Map.copyOf(byThread);
    }

    public static Sample of(Map<Figure, Double> figures) {
        return new Sample(figures, Map.of(), Optional.empty());
    }

    /** Returns which share of the processor time the compilers have used; 0 if that is not known. */
    public double compilerShare() {
        double all = 1_000 * figures.getOrDefault(Figure.CPU, 0.0);
        return all == 0 ? 0 : 1 - figures.getOrDefault(Figure.CPU_WITHOUT_COMPILERS, all) / all;
    }

    /** Returns the same figures, measured by callers at that place. */
    public Sample at(Place place) {
        return new Sample(figures, byThread, Optional.of(place));
    }
}
