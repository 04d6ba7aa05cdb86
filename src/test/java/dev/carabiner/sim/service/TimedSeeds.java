package dev.carabiner.sim.service;

import dev.carabiner.sim.SeedRange;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a test once for each seed of its {@link SeedRange}.
 * {@code -Dcarabiner.trace=true} prints all events.
 */
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest(name = "{displayName} {0}")
@MethodSource("dev.carabiner.sim.service.TimedSeeds$Run#seeds")
@ExtendWith(Hushed.class)
@interface TimedSeeds {
    final class Run {
        private Run() {}

        static LongStream seeds() {
            return SeedRange.of(1, 4).stream();
        }
    }
}
