package dev.carabiner.bench.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What one side has measured, round by round. A side that has failed has no rounds. */
public record Series(String side, List<Sample> rounds, Optional<String> failure) {
    public Series {
        rounds = List.copyOf(rounds);
    }

    public static Series of(String side, Sample... rounds) {
        return new Series(side, List.of(rounds), Optional.empty());
    }

    public Series plus(Sample round) {
        return new Series(side, Stream.concat(rounds.stream(), Stream.of(round)).toList(), failure);
    }

    public Series failed(String reason) {
        return new Series(side, List.of(), Optional.of(reason));
    }

    /** Returns one figure of all rounds. It is missing if one round lacks it. */
    public Values values(Figure figure) {
        return values(figure, Sample::figures);
    }

    Values values(ThreadFigure figure) {
        return values(figure, Sample::byThread);
    }

    private <K> Values values(K figure, Function<Sample, Map<K, Double>> figures) {
        List<Double> found = rounds.stream()
                .flatMap(round -> Stream.ofNullable(figures.apply(round).get(figure)))
                .toList();
        return found.isEmpty() || found.size() < rounds.size()
                ? Values.missing(side + ": " + failure.orElse("not available on this system"))
                : Values.of(found);
    }

    /** Returns only the rounds with callers at that place. */
    Series at(Place place) {
        return new Series(
                side,
                rounds.stream()
                        .filter(round -> round.callers().equals(Optional.of(place)))
                        .toList(),
                failure);
    }
}
