package dev.carabiner.sim.service;

import dev.carabiner.build.Seeds;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a test with {@code -Dcarabiner.timed=N} seeds from {@code -Dcarabiner.first=S} on.
 * {@code -Dcarabiner.trace=true} prints all events.
 */
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest(name = "{displayName} {0}")
@MethodSource("dev.carabiner.sim.service.TimedSeeds$Run#seeds")
@ExtendWith(TimedSeeds.Run.class)
@interface TimedSeeds {
    final class Run implements BeforeEachCallback, AfterEachCallback {
        static LongStream seeds() {
            long first = Long.getLong("carabiner.first", 1);
            return LongStream.range(first, first + Seeds.count("carabiner.timed", 1, 4));
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            SimulationRun.hush();
        }

        @Override
        public void afterEach(ExtensionContext context) {
            SimulationRun.speak();
        }
    }
}
