package dev.carabiner.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.build.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * The seeds of a simulation. {@code -Dcarabiner.seeds=N} runs N of them from
 * {@code -Dcarabiner.first=S} on, and {@code -Dcarabiner.seed=S} replays one.
 */
public record SeedRange(long first, int count, boolean isReplay) {
    /** Without those properties, a plain {@code verify} runs {@code sample} seeds, and other runs {@code all}. */
    public static SeedRange of(int sample, int all) {
        Long one = Long.getLong("carabiner.seed");
        int count = Integer.getInteger("carabiner.seeds", Seeds.isSample() ? sample : all);
        return one == null
                ? new SeedRange(Long.getLong("carabiner.first", 1), count, false)
                : new SeedRange(one, 1, true);
    }

    public LongStream stream() {
        return LongStream.range(first, first + count);
    }

    /** Runs all seeds side by side, and then fails with those for which the simulation threw. */
    public void assertClean(LongConsumer simulation) {
        List<Callable<Optional<Long>>> runs = stream()
                .<Callable<Optional<Long>>>mapToObj(seed -> () -> {
                    try {
                        simulation.accept(seed);
                        return Optional.empty();
                    } catch (AssertionError | RuntimeException violation) {
                        if (isReplay) {
                            throw violation;
                        }
                        System.out.println("seed " + seed + ": " + violation);
                        return Optional.of(seed);
                    }
                })
                .toList();
        assertThat(SimThreads.run(runs).stream().flatMap(Optional::stream))
                .as("failed seeds, each for -Dcarabiner.seed=S")
                .isEmpty();
    }
}
