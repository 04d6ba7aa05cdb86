package dev.carabiner.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FiguresTest {
    private final StringWriter text = new StringWriter();

    @Test
    void figures_forPeople_areTables() {
        print(Figures.Style.MARKDOWN);

        assertThat(text.toString().lines())
                .containsSubsequence(
                        "### separate: 64 in flight",
                        "|  | ours | plain | Redisson |",
                        "|---|--:|--:|--:|",
                        "| operations a second | 40 (30 to 50) | 10 (10 to 10) |  |",
                        "| rate with callers at the leader | 50 |  |  |",
                        "| callers, round by round | L F |  |  |",
                        "Redisson: not measured: absent",
                        "| one hot lock, 16 callers | at most 0 waits overtaken | 4 (3 to 5) | missed: unfair |",
                        "| others, while 100,000 leases are renewed | at least 0.8 x their rate without | 4 (3 to 5) | met |",
                        "| allocated for a cycle | at most 14,000 bytes |  | not measured: broken |",
                        "| heap, 75 s after a million names | at most 15 MB above the start | 40 (30 to 50) | missed |");
    }

    @Test
    void figures_forPrograms_areOneObjectALine() {
        print(Figures.Style.JSON);

        List<JsonObject> lines = text.toString().lines().map(JsonObject::new).toList();
        assertThat(lines.get(0)).isEqualTo(new JsonObject("""
                {"load": "separate", "work": "64 in flight", "side": "ours", "figure": "operations a second",
                 "median": 40.0, "lowest": 30.0, "highest": 50.0, "rounds": [50.0, 30.0]}"""));
        assertThat(lines.stream().map(line -> line.getString("verdict", "")))
                .endsWith("missed", "met", "not measured", "missed");
    }

    private void print(Figures.Style style) {
        Series ours = Series.of("ours", rate(50).at(Place.LEADER), rate(30).at(Place.FOLLOWER));
        Series plain = Series.of("plain", rate(10), rate(10));
        Values ratio = ours.values(Figure.RATE).over(plain.values(Figure.RATE));
        Figures figures = new Figures(new PrintWriter(text), style);
        figures.begin("separate");
        figures.table("64 in flight", List.of(ours, plain, Series.of("Redisson").failed("absent")));
        figures.aim(Aim.NAMES, ours.values(Figure.RATE));
        figures.aim(Aim.RENEWALS, ratio);
        figures.aim(Aim.ORDER, ratio);
        figures.miss(Aim.ORDER, "unfair");
        figures.failure(List.of(Aim.RENEWALS, Aim.ALLOCATED), "broken");
        figures.judgeAims();
    }

    private static Sample rate(double rate) {
        return Sample.of(Map.of(Figure.RATE, rate));
    }
}
