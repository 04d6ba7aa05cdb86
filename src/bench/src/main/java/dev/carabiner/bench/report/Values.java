package dev.carabiner.bench.report;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** One figure, round by round, or the reason for its absence. */
public record Values(List<Double> rounds, Optional<String> absence) {
    private static final MathContext DIGITS = new MathContext(3);

    public Values {
        rounds = List.copyOf(rounds);
    }

    static Values of(List<Double> rounds) {
        return new Values(rounds, Optional.empty());
    }

    static Values missing(String reason) {
        return new Values(List.of(), Optional.of(reason));
    }

    /** Divides each value by that of the same round. */
    public Values over(Values yardstick) {
        if (!isKnown() || !yardstick.isKnown()) {
            return isKnown() ? yardstick : this;
        }
        if (yardstick.rounds.contains(0.0)) {
            return missing("cannot divide: the other side measured 0 in a round");
        }
        return of(IntStream.range(0, rounds.size())
                .mapToObj(round -> rounds.get(round) / yardstick.rounds.get(round))
                .toList());
    }

    boolean isKnown() {
        return absence.isEmpty();
    }

    double median() {
        List<Double> sorted = rounds.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    /** Returns the median with the lowest and the highest value, or no text if there is none. */
    String text() {
        if (rounds.size() < 2) {
            return isKnown() ? text(median()) : "";
        }
        return text(median()) + " (" + text(Collections.min(rounds)) + " to " + text(Collections.max(rounds)) + ")";
    }

    static String text(double value) {
        BigDecimal rounded = BigDecimal.valueOf(value).round(DIGITS).stripTrailingZeros();
        return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.scale()) + "f", rounded);
    }

    JsonObject toJson() {
        return absence.map(reason -> JsonObject.of("failure", reason))
                .orElseGet(() -> new JsonObject()
                        .put("median", median())
                        .put("lowest", Collections.min(rounds))
                        .put("highest", Collections.max(rounds))
                        .put("rounds", new JsonArray(rounds)));
    }
}
