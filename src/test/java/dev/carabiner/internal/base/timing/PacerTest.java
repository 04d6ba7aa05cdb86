package dev.carabiner.internal.base.timing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.ports.Timers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class PacerTest {
    private final Queue<Runnable> slices = new ArrayDeque<>();
    private final Timers timers = (delay, task) -> {
        slices.add(task);
        return () -> {};
    };

    /** Submits tasks of these costs at once, and returns the number of the slice in which each ran. */
    private List<Integer> slicesOf(Pacer pacer, long... costs) {
        int[] slice = {0};
        List<Integer> ran = new ArrayList<>();
        LongStream.of(costs).forEach(cost -> pacer.run(cost, () -> ran.add(slice[0])));
        while (!slices.isEmpty()) {
            slice[0]++;
            slices.remove().run();
        }
        return ran;
    }

    @Test
    void perIteration_afterALargeTask_goesOnInTheNextIteration() {
        assertThat(slicesOf(Pacer.perIteration(timers, () -> 10), 5, 5, 35, 5, 5, 5))
                .containsExactly(0, 0, 1, 2, 2, 3);
    }

    @Test
    void perSecond_afterALargeTask_waitsUntilTheRateIsKept() {
        Pacer pacer = Pacer.perSecond(timers, 1_000);

        assertThat(slicesOf(pacer, 5, 5, 35, 5, 5, 5)).containsExactly(0, 0, 1, 4, 5, 5);
        assertThat(pacer.backlog()).isZero();
        assertThat(pacer.isFree()).isTrue();
    }

    @Test
    void backlog_isTheCostOfTheWaitingTasks() {
        Pacer pacer = Pacer.perSecond(timers, 1_000);
        LongStream.of(10, 3, 4).forEach(cost -> pacer.run(cost, () -> {}));

        assertThat(pacer.backlog()).isEqualTo(7);
    }
}
