package dev.carabiner.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.bench.report.Figure;
import dev.carabiner.bench.report.Sample;
import dev.carabiner.bench.report.Series;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ContestTest {
    private static final Duration ROUND = Duration.ofMillis(20);

    private final List<String> events = new ArrayList<>();
    private final List<Exception> failures = new ArrayList<>();
    private final Contest contest = new Contest(new Rounds(3, ROUND), () -> 1, failures::add);

    @Test
    void play_letsEachBeginInTurn_fromTheDrawnTurn_andCountsNoWarmUp() throws Exception {
        List<Series> results = contest.play(List.of(side("a"), side("b"), side("c")), Duration.ZERO);

        assertThat(String.join(" ", events)).isEqualTo("a1 b1 c1 b2 c2 a2 c3 a3 b3");
        assertThat(results.get(0).values(Figure.RATE).rounds()).containsExactly(1.0, 6.0, 8.0);
    }

    @Test
    void play_sidesThatFailOrAreAbsent_dropOut_andOnlyTheFirstIsAFailure() throws Exception {
        Exception broken = new IOException("broken");

        List<Series> results = contest.play(
                List.of(throwing(broken), throwing(new Side.AbsentException("absent")), side("a")), Duration.ZERO);

        assertThat(results.get(0).failure()).contains("broken");
        assertThat(results.get(1).failure()).contains("absent");
        assertThat(results.get(2).rounds()).hasSize(3);
        assertThat(failures).containsExactly(broken);
    }

    @Test
    void play_warmsUntilTheCompilersAreQuietForACircuit() throws Exception {
        Rounds rounds = new Rounds(1, Duration.ofSeconds(1));
        Side.Work compiling = slot -> {
            if (slot.length().equals(rounds.each())) {
                events.add("slot");
            }
            double micros = events.size() < 5 ? 500 : 990;
            return Sample.of(Map.of(Figure.CPU, 1.0, Figure.CPU_WITHOUT_COMPILERS, micros));
        };

        List<Series> results =
                new Contest(rounds, () -> 0, failures::add).play(List.of(new Side("a", compiling)), Duration.ZERO);

        assertThat(events).hasSize(4 + TimeSlot.CIRCUIT + 1);
        assertThat(results.get(0).values(Figure.CPU_WITHOUT_COMPILERS).rounds()).containsExactly(990.0);
    }

    @Test
    void playCold_letsNoSideWorkBeforeItsFirstRound() throws Exception {
        Side.Work counted = slot -> {
            events.add("slot" + slot.number());
            return Sample.of(Map.of(Figure.RATE, (double) events.size()));
        };

        List<Series> results = contest.playCold(List.of(new Side("a", counted), new Side("b", counted)));

        assertThat(results.get(0).values(Figure.RATE).rounds()).containsExactly(1.0, 4.0, 5.0);
        assertThat(results.get(1).values(Figure.RATE).rounds()).containsExactly(2.0, 3.0, 6.0);
    }

    @Test
    void around_measuresWithoutTheBurdenBeforeAndAfter_inTheSameTurns() throws Exception {
        List<Series> results = contest.around(side("a"), "burdened", () -> events.add("on"), () -> events.add("off"));

        assertThat(String.join(" ", events)).isEqualTo("a1 a2 on a1 a2 a3 off a3");
        assertThat(results.get(0).values(Figure.RATE).rounds()).containsExactly(4.0, 5.0, 6.0);
        assertThat(results.get(1).values(Figure.RATE).rounds()).containsExactly(1.0, 2.0, 8.0);
    }

    private Side side(String name) {
        return new Side(name, slot -> {
            if (slot.length().equals(ROUND)) {
                events.add(name + slot.number());
            }
            return Sample.of(Map.of(Figure.RATE, (double) events.size()));
        });
    }

    private static Side throwing(Exception failure) {
        return new Side("x", slot -> {
            throw failure;
        });
    }
}
