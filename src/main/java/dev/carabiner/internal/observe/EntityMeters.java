package dev.carabiner.internal.observe;

import dev.carabiner.internal.entities.EntityObserver;
import dev.carabiner.internal.entities.Step;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/** The metrics of the entities that this member hosts or has hosted, by their name and never by key. */
final class EntityMeters implements EntityObserver {
    private final MeterRegistry registry;
    private final Map<String, Host> byName = new ConcurrentHashMap<>();

    EntityMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    @Override
    public Host of(String name) {
        return byName.computeIfAbsent(name, OfName::new);
    }

    private final class OfName implements Host {
        private final String name;
        private final Meters<Step.Kind, Meters<Outcome, Timer>> steps;
        private volatile Levels levels = Levels.EMPTY;

        OfName(String name) {
            this.name = name;
            this.steps = Meters.forEach(
                    Step.Kind.class, kind -> Meters.forEach(Outcome.class, outcome -> timer(kind, outcome)));
            gauge("instances", "Instances of entities on this member", Levels::instances);
            gauge("partitions", "Partitions of entities that this member hosts", Levels::partitions);
            gauge("waiting", "Messages that wait for their instances on this member", Levels::waiting);
            gauge(
                    "oldest.step.seconds",
                    "Age of the oldest load, handler, timer or close in progress",
                    now -> now.oldestStepNanos().stream()
                            .mapToDouble(began -> (System.nanoTime() - began) / 1e9)
                            .sum());
        }

        private Timer timer(Step.Kind kind, Outcome outcome) {
            return Timer.builder("carabiner.entity.step")
                    .description("Duration of the loads, handlers, timers and closes of entities")
                    .tags(
                            "entity",
                            name,
                            "step",
                            kind.label(),
                            "outcome",
                            outcome.name().toLowerCase(Locale.ROOT))
                    .serviceLevelObjectives(Buckets.RESPONSE)
                    .register(registry);
        }

        private void gauge(String what, String help, ToDoubleFunction<Levels> level) {
            Gauge.builder("carabiner.entity." + what, this, here -> level.applyAsDouble(here.levels))
                    .description(help)
                    .tag("entity", name)
                    .register(registry);
        }

        @Override
        public void stepEnded(Step.Kind kind, Outcome outcome, long nanos) {
            steps.of(kind).of(outcome).record(nanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public void levels(Levels now) {
            levels = now;
        }
    }
}
