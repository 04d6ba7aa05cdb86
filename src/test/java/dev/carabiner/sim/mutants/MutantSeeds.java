package dev.carabiner.sim.mutants;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The seed that caught each mutant without a unit test. A change to the simulated code shifts what a
 * seed does, so a seed is only the first to try.
 */
final class MutantSeeds {
    static final String FILE = "mutant-seeds.tsv";

    private MutantSeeds() {}

    /** Returns the seeds by the names of their mutants. */
    static Map<String, Long> read() {
        try {
            return Files.readAllLines(Path.of("src/test/resources", FILE)).stream()
                    .map(line -> line.split("\t", 2))
                    .collect(Collectors.toMap(fields -> fields[1], fields -> Long.parseLong(fields[0])));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Writes the recorded seeds to {@code target}, with those that a hunt has found in their place. */
    static void write(MutantReport report) throws IOException {
        Map<String, Long> seeds = new TreeMap<>(read());
        report.outcomes()
                .forEach((mutant, caught) ->
                        caught.flatMap(MutantHunt.Catch::seed).ifPresent(seed -> seeds.put(mutant.name(), seed)));
        Files.write(
                Path.of("target", FILE),
                seeds.entrySet().stream()
                        .map(seed -> seed.getValue() + "\t" + seed.getKey())
                        .toList());
    }
}
