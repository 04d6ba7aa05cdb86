package dev.carabiner.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimContextTest {
    @Test
    void work_delaysTheLaterTasksOfItsLoopInOrder_andNoOthers() {
        SimScheduler scheduler = new SimScheduler(1);
        SimContext busy = scheduler.context("busy");
        List<String> ran = new ArrayList<>();
        busy.taskCost(Duration.ofNanos(10));

        busy.run(() -> busy.work(100));
        busy.runAfter(Duration.ofNanos(30), () -> ran.add("second " + scheduler.nowNanos()));
        busy.runAfter(Duration.ofNanos(20), () -> ran.add("first " + scheduler.nowNanos()));
        scheduler.context("idle").runAfter(Duration.ofNanos(40), () -> ran.add("other " + scheduler.nowNanos()));
        scheduler.runFor(Duration.ofSeconds(1));

        assertThat(ran).containsExactly("other 40", "first 110", "second 120");
    }

    @Test
    void timer_ofOneNanosecondOnAFastClock_letsTimePass() {
        SimScheduler scheduler = new SimScheduler(1);
        SimContext fast = new SimContext(scheduler, "fast", 0, 1.01);
        List<Long> shown = new ArrayList<>();
        var _ = fast.after(Duration.ofNanos(1), () -> shown.add(fast.nanoTime()));

        scheduler.runFor(Duration.ofSeconds(1));

        assertThat(shown).containsExactly(1L);
    }
}
