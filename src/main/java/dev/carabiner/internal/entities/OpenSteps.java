package dev.carabiner.internal.entities;

import dev.carabiner.internal.base.trouble.TroubleLog;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps in progress at one host. Thread-safe, so that another thread can report them while a
 * handler blocks that of the host.
 */
final class OpenSteps {
    /** The host publishes its levels every second. After this time without, its thread counts as blocked. */
    private static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(2);

    private static final int SUSPECT_LIMIT = 5;

    private final EntityHost.Ports ports;
    private final TroubleLog log;

    /** The oldest first. */
    private final Map<Step, EntityInstance> steps = new LinkedHashMap<>();

    private EntityObserver.Levels levels = EntityObserver.Levels.EMPTY;
    private long publishedNanos;

    /** The step whose code has been called, and has not returned its future yet. */
    private volatile @Nullable Step calling;

    OpenSteps(EntityHost.Ports ports, TroubleLog log) {
        this.ports = ports;
        this.log = log;
        this.publishedNanos = ports.ticker().nanoTime();
    }

    <T> Future<T> begin(Step step, EntityInstance instance, Supplier<Future<T>> code) {
        synchronized (this) {
            steps.put(step, instance);
        }
        calling = step;
        Future<T> outcome = ports.steps().run(step, code);
        calling = null;
        return outcome;
    }

    synchronized void end(Step step) {
        steps.remove(step);
    }

    synchronized boolean anyHangs() {
        return hung().findFirst().isPresent();
    }

    /** Call this on the host's context. */
    synchronized void reportHung() {
        hung().filter(Step::markReported).forEach(step -> instanceOf(step).warn(textOf(step), null));
    }

    synchronized void publish(int instances, int partitions, int waiting) {
        publishedNanos = ports.ticker().nanoTime();
        levels = new EntityObserver.Levels(
                instances,
                partitions,
                waiting,
                steps.keySet().stream().mapToLong(step -> step.beganNanos).findFirst());
        ports.observer().levels(levels);
    }

    /**
     * If the host's thread is blocked, logs the hung step whose code it is calling. If there is no
     * such call, a callback of any step may be blocking, so this logs the oldest hung steps.
     */
    synchronized void reportIfBlocked() {
        if (steps.isEmpty() || ports.ticker().nanoTime() - publishedNanos < SILENCE_TIMEOUT.toNanos()) {
            return;
        }
        publish(levels.instances(), levels.partitions(), levels.waiting());
        Step known = calling;
        hung().filter(step -> known == null || step == known)
                .limit(SUSPECT_LIMIT)
                .filter(Step::markReported)
                .forEach(step -> log.state(textOf(step) + ", in partition "
                        + instanceOf(step).describe() + "; the thread of its type is blocked"));
    }

    private Stream<Step> hung() {
        long now = ports.ticker().nanoTime();
        return steps.keySet().stream().takeWhile(step -> now - step.beganNanos >= TroubleLog.HUNG_TIMEOUT.toNanos());
    }

    private EntityInstance instanceOf(Step step) {
        return Objects.requireNonNull(steps.get(step));
    }

    private static String textOf(Step step) {
        return "an entity has not finished its " + step.kind.label() + " after 30 s";
    }
}
