package dev.carabiner.bench.report;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the results: as tables in Markdown for people, or as one JSON object a line. */
public final class Figures {
    private static final String NOT_MEASURED = "not measured";

    private final PrintWriter out;
    private final Style style;
    private final Map<Aim, Values> aims = new EnumMap<>(Aim.class);
    private final Map<Aim, String> misses = new EnumMap<>(Aim.class);
    private String load = "";

    /** How figures are printed. */
    public enum Style {
        MARKDOWN,
        JSON
    }

    public Figures(PrintWriter out, Style style) {
        this.out = out;
        this.style = style;
    }

    /** Prints a paragraph, for people only. */
    public void explain(String text) {
        print(text);
        print("");
    }

    /** Begins the figures of a load. */
    public void begin(String name) {
        load = name;
    }

    /** Prints all that these sides have measured in the same rounds. */
    public void table(String work, List<Series> sides) {
        explain("### " + load + ": " + work);
        cells("", sides, Series::side);
        print("|---" + "|--:".repeat(sides.size()) + "|");
        rates(work, sides);
        for (Figure figure : EnumSet.complementOf(EnumSet.of(Figure.RATE))) {
            row(work, figure.label(), sides, side -> side.values(figure));
        }
        ratios(work, "CPU of the first side over this one, without compilers", sides, Figure.CPU_WITHOUT_COMPILERS);
        byThread(work, sides);
        cells(
                "callers, round by round",
                sides,
                side -> String.join(
                        " ",
                        places(side).stream()
                                .map(place -> place.name().substring(0, 1))
                                .toList()));
        print("");
        for (Series side : sides) {
            if (!places(side).isEmpty()) {
                print(entry(work, side)
                        .put(
                                "callers",
                                new JsonArray(
                                        places(side).stream().map(Place::label).toList())));
            }
            side.failure().ifPresent(reason -> {
                explain(side.side() + ": " + NOT_MEASURED + ": " + reason);
                print(entry(work, side).put("failure", reason));
            });
        }
    }

    /** Notes what was measured for an aim. */
    public void aim(Aim aim, Values measured) {
        aims.put(aim, measured);
    }

    /** Notes that an aim is missed whatever its figure is, and however short the run. */
    public void miss(Aim aim, String reason) {
        misses.put(aim, reason);
    }

    /** Says that the load has failed: at once, and in the rows of those aims that it has left open. */
    public void failure(List<Aim> ofLoad, String reason) {
        ofLoad.forEach(aim -> aims.putIfAbsent(aim, Values.missing(reason)));
        explain(load + ": " + NOT_MEASURED + ": " + reason);
        print(JsonObject.of("load", load, "failure", reason));
    }

    /** Prints the table of the aims, and says of each whether it is met. */
    public void judgeAims() {
        printAims((aim, median) -> aim.isMetBy(median) ? "met" : "missed");
    }

    /** Prints the table of the aims after a run that was too small to judge them. */
    public void listAims() {
        printAims((aim, median) -> "not judged");
    }

    private void printAims(BiFunction<Aim, Double, String> judge) {
        if (aims.isEmpty()) {
            return;
        }
        explain("### Aims");
        print("| load | aim | measured | verdict |");
        print("|---|---|--:|---|");
        aims.forEach((aim, values) -> {
            String byFigure = values.isKnown() ? judge.apply(aim, values.median()) : NOT_MEASURED;
            String verdict = misses.containsKey(aim) ? "missed" : byFigure;
            String why = Optional.ofNullable(misses.get(aim))
                    .or(values::absence)
                    .map(reason -> ": " + reason)
                    .orElse("");
            line(Stream.of(aim.work(), aim.demand(), values.text(), verdict + why));
            print(JsonObject.of("work", aim.work(), "aim", aim.demand(), "verdict", verdict)
                    .mergeIn(values.toJson()));
        });
    }

    private void rates(String work, List<Series> sides) {
        row(work, Figure.RATE.label(), sides, side -> side.values(Figure.RATE));
        if (sides.stream().anyMatch(side -> Set.copyOf(places(side)).size() > 1)) {
            for (Place place : Place.values()) {
                row(
                        work,
                        "rate with callers at the " + place.label(),
                        sides,
                        side -> side.at(place).values(Figure.RATE));
            }
        }
        ratios(work, "rate of the first side over this one", sides, Figure.RATE);
    }

    private void ratios(String work, String label, List<Series> sides, Figure figure) {
        if (sides.size() > 1) {
            Values first = sides.get(0).values(figure);
            row(work, label, sides, side -> first.over(side.values(figure)));
        }
    }

    /** Leaves out the threads that have done nothing. */
    private void byThread(String work, List<Series> sides) {
        sides.stream()
                .flatMap(side -> side.rounds().stream())
                .flatMap(round -> round.byThread().entrySet().stream())
                .filter(figure -> figure.getValue() > 0)
                .map(Map.Entry::getKey)
                .distinct()
                .sorted(ThreadFigure.ORDER)
                .forEach(figure -> row(work, figure.label(), sides, side -> side.values(figure)));
    }

    private void row(String work, String figure, List<Series> sides, Function<Series, Values> values) {
        cells(figure, sides, values.andThen(Values::text));
        for (Series side : sides) {
            Values own = values.apply(side);
            if (own.isKnown()) {
                print(entry(work, side).put("figure", figure).mergeIn(own.toJson()));
            }
        }
    }

    /** Leaves out a row for which no side has anything. */
    private void cells(String label, List<Series> sides, Function<Series, String> cell) {
        if (!sides.stream().map(cell).allMatch(String::isEmpty)) {
            line(Stream.concat(Stream.of(label), sides.stream().map(cell)));
        }
    }

    private void line(Stream<String> cells) {
        print(cells.map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |")));
    }

    private static List<Place> places(Series side) {
        return side.rounds().stream().flatMap(round -> round.callers().stream()).toList();
    }

    private JsonObject entry(String work, Series side) {
        return JsonObject.of("load", load, "work", work, "side", side.side());
    }

    private void print(String text) {
        print(Style.MARKDOWN, text);
    }

    private void print(JsonObject entry) {
        print(Style.JSON, entry.encode());
    }

    /** Prints at once, because the next figure may take a while. */
    private void print(Style of, String line) {
        if (of == style) {
            out.println(line);
            out.flush();
        }
    }
}
