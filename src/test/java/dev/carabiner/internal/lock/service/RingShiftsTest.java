package dev.carabiner.internal.lock.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.RingShift;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.ports.ManualRing;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RingShiftsTest implements LockObserver {
    private final List<Integer> moved = new ArrayList<>();

    @Override
    public void ringChanged(RingShift shift) {
        moved.add(shift.shards());
    }

    @ParameterizedTest
    @CsvSource({"m1, 32", "m2, 0"})
    void firstRing_movesShardsOnlyForTheFirstMember(String member, int first) {
        ManualRing ring = new ManualRing();
        RingShifts.follow(member, ring, new Shards(32), this);

        ring.show(ManualRing.viewOf(7, List.of("m1"), List.of()));
        ring.show(ManualRing.viewOf(8, List.of("m2"), List.of("m1")));

        assertThat(moved).containsExactly(first, 32);
    }
}
