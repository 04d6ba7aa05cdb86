package dev.carabiner.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.bench.report.Place;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimeSlotTest {
    private final List<TimeSlot> circuit = IntStream.range(0, TimeSlot.CIRCUIT)
            .mapToObj(number -> new TimeSlot(number, Duration.ZERO))
            .toList();

    @Test
    void member_inACircuit_alternatesBetweenTheLeaderAndEachFollower() {
        assertThat(circuit.stream().map(slot -> slot.member(slot.callers(), 1, 3)))
                .containsExactly(1, 2, 1, 0);
    }

    @Test
    void member_ofOne_isThatOne() {
        assertThat(circuit.stream().map(slot -> slot.member(slot.callers(), 0, 1)))
                .containsOnly(0);
    }

    @Test
    void at_keepsTheCallersAtThatPlace() {
        for (Place place : Place.values()) {
            assertThat(circuit.stream().map(slot -> slot.at(place).callers())).containsOnly(place);
        }
    }
}
