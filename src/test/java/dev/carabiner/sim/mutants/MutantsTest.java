package dev.carabiner.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.carabiner.sim.SimThreads;
import dev.carabiner.sim.service.SimulationRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Tests that the simulation notices the faults that it is there to notice.
 * {@code -Psimulate -Dcarabiner.mutants=N} gives each mutant N seeds to be caught in, and writes
 * {@code target/mutants.md}; {@code -Dcarabiner.mutant=NAME} takes only the mutants whose names
 * match that regular expression in part.
 */
class MutantsTest {
    private static final long SEEDS = Long.getLong("carabiner.mutants", 0);
    private static final Pattern ONLY = Pattern.compile(System.getProperty("carabiner.mutant", ""));

    @BeforeAll
    static void hush() {
        SimulationRun.hush();
    }

    @AfterAll
    static void speak() {
        SimulationRun.speak();
    }

    @Test
    void everyMutant_applies() {
        List<Mutant> mutants = Mutants.all();
        assertThat(mutants).extracting(Mutant::name).doesNotHaveDuplicates().hasSizeGreaterThanOrEqualTo(25);
        assertAll(mutants.stream()
                .map(mutant -> () -> assertThat(MutantCompiler.sources(mutant)).isNotEmpty()));
    }

    @Test
    void everyNamedUnitTest_existsWithoutParameters() {
        assertThat(Mutants.all().stream().flatMap(mutant -> mutant.test().stream()))
                .allSatisfy(test -> assertThat(Class.forName(SourceTree.TESTS.className(test.type()))
                                .getDeclaredMethods())
                        .anyMatch(method -> method.getName().equals(test.method()) && method.getParameterCount() == 0));
    }

    @Test
    void everyMutantWithoutAUnitTest_hasARecordedSeed() {
        assertThat(Mutants.all())
                .filteredOn(mutant -> mutant.test().isEmpty())
                .extracting(Mutant::name)
                .isSubsetOf(MutantSeeds.read().keySet());
    }

    @Test
    @Tag("simulate")
    void everyMutant_compiles() {
        Queue<Mutant> next = new ConcurrentLinkedQueue<>(Mutants.all());
        Callable<List<String>> part = () -> broken(next);
        List<String> broken = SimThreads.run(Collections.nCopies(SimThreads.COUNT, part)).stream()
                .flatMap(List::stream)
                .toList();
        assertThat(next).isEmpty();
        assertThat(broken).as("mutants to be brought up to date with the code").isEmpty();
    }

    /**
     * Compiles mutants until none is left, and returns the messages of those that do not compile.
     */
    private static List<String> broken(Queue<Mutant> next) {
        List<String> broken = new ArrayList<>();
        try (MutantCompiler compiler = new MutantCompiler()) {
            for (Mutant mutant = next.poll(); mutant != null; mutant = next.poll()) {
                try {
                    assertThat(compiler.compile(mutant)).as(mutant.name()).isNotEmpty();
                } catch (IllegalArgumentException notThere) {
                    broken.add(notThere.getMessage());
                }
            }
        }
        return broken;
    }

    @Test
    @Tag("slow")
    void unchangedCode_isNotCaught() {
        assertThat(MutantHunt.hunt(Map.of(), 20)).isEmpty();
        MutantLoader unchanged = new MutantLoader(Map.of());
        assertThat(Mutants.all().stream()
                        .flatMap(mutant -> mutant.test().stream())
                        .distinct())
                .allSatisfy(
                        test -> assertThat(UnitTestRun.failure(unchanged, test)).isEmpty());
    }

    @Test
    @Tag("slow")
    void everyMutantThatNamesAUnitTest_isCaughtByIt() {
        List<Mutant> named = Mutants.all().stream()
                .filter(mutant -> mutant.test().isPresent())
                .toList();
        assertThat(named).isNotEmpty();
        assertThat(MutantReport.of(named, 0).survivors()).isEmpty();
    }

    @Test
    @Tag("slow")
    void everyMutantOfForming_isCaughtWithinFiftySeeds() {
        assertThat(MutantReport.of(FormingMutants.ALL, 50).outcomes())
                .allSatisfy((mutant, caught) -> assertThat(caught.flatMap(MutantHunt.Catch::seed))
                        .as(mutant.name())
                        .hasValueSatisfying(seed -> assertThat(seed).isBetween(1L, 50L)));
    }

    @Test
    @Tag("slow")
    void earlyExpiryAfterACheckpoint_isCaughtWithinFiftySeeds() {
        try (MutantCompiler compiler = new MutantCompiler()) {
            assertThat(MutantHunt.hunt(compiler.compile(RestartMutants.STALE_CHECKPOINT), 50))
                    .hasValueSatisfying(
                            caught -> assertThat(caught.invariants()).contains("CheckpointCheck"));
        }
    }

    @Test
    @Tag("slow")
    void wrongRepliesToABulkRenewal_areCaughtWithinFiftySeeds() {
        try (MutantCompiler compiler = new MutantCompiler()) {
            for (Mutant mutant : List.of(LoadMutants.BULK_CONFIRMS_ENDED, LoadMutants.BULK_REPEATS_FIRST_REPLY)) {
                assertThat(MutantHunt.hunt(compiler.compile(mutant), 50))
                        .as(mutant.name())
                        .hasValueSatisfying(
                                caught -> assertThat(caught.invariants()).contains("CommittedRenewalCheck"));
            }
        }
    }

    @Test
    @Tag("simulate")
    @EnabledIfSystemProperty(named = "carabiner.mutants", matches = "\\d+")
    void everyMutant_isCaught() throws IOException {
        MutantReport report = MutantReport.of(
                Mutants.all().stream()
                        .filter(mutant -> ONLY.matcher(mutant.name()).find())
                        .toList(),
                SEEDS);
        Files.writeString(Path.of("target", "mutants.md"), report.toString());
        MutantSeeds.write(report);
        assertThat(report.survivors()).isEmpty();
    }
}
