package dev.carabiner.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ContextTimersTest {
    @Test
    void after_runsOnTheContextAndNotEarly_unlessCancelled(Vertx vertx) throws TimeoutException {
        Context context = Contexts.create(vertx);
        Timers timers = new ContextTimers(context);
        Duration delay = Duration.ofMillis(20);
        Promise<Context> ran = Promise.promise();
        long beganNanos = System.nanoTime();
        context.runOnContext(now -> {
            timers.after(Duration.ZERO, () -> ran.fail("cancelled")).cancel();
            timers.after(Duration.ofMillis(1), () -> ran.fail("cancelled")).cancel();
            Timers.Timer unusedForEver = timers.after(Duration.ofMillis(Long.MAX_VALUE), () -> ran.fail("early"));
            Timers.Timer _ = timers.after(delay, () -> ran.complete(Vertx.currentContext()));
        });

        assertThat(ran.future().await(30, TimeUnit.SECONDS)).isSameAs(context);
        assertThat(Duration.ofNanos(System.nanoTime() - beganNanos)).isGreaterThanOrEqualTo(delay);
    }

    @Test
    void timers_ofOneMillisecond_runInOrder_whateverTheOthersDo(Vertx vertx) throws TimeoutException {
        Context context = Contexts.create(vertx).exceptionHandler(expected -> {});
        Timers timers = new ContextTimers(context);
        Duration delay = Duration.ofMillis(150);
        List<Integer> ran = new ArrayList<>();
        List<Timers.Timer> set = new ArrayList<>();
        Promise<Context> last = Promise.promise();
        long beganNanos = System.nanoTime();
        context.runOnContext(now -> {
            timers.after(delay, () -> ran.add(-1)).cancel();
            for (int i = 0; i < 100; i++) {
                int number = i;
                set.add(timers.after(delay, () -> {
                    ran.add(number);
                    set.get(number).cancel();
                    set.get(number + 1).cancel();
                    throw new IllegalStateException("expected");
                }));
            }
            Timers.Timer _ = timers.after(delay, () -> last.complete(Vertx.currentContext()));
        });

        assertThat(last.future().await(30, TimeUnit.SECONDS)).isSameAs(context);
        assertThat(ran).hasSize(50).isSorted().allMatch(number -> number % 2 == 0);
        assertThat(Duration.ofNanos(System.nanoTime() - beganNanos)).isGreaterThanOrEqualTo(delay);
    }

    @Test
    void untilTick_fromAnyMoment_endsAtACommonTickAndAtMostOneEarly() {
        long tickNanos = Duration.ofMillis(100).toNanos();
        long oneTick = ContextTimers.untilTick(Duration.ofSeconds(1), 0).toNanos();
        for (long now = 0; now < 3 * tickNanos; now += 7_000_001) {
            Duration delay = ContextTimers.untilTick(Duration.ofMillis(250), now);

            assertThat(delay).isBetween(Duration.ofMillis(150), Duration.ofMillis(250));
            assertThat((now + delay.toNanos() - oneTick) % tickNanos).isZero();
            assertThat(ContextTimers.untilTick(Duration.ofMillis(99), now)).hasMillis(99);
        }
    }
}
