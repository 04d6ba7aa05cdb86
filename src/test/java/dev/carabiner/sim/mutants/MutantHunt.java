package dev.carabiner.sim.mutants;

import dev.carabiner.sim.consensus.ConsensusRun;
import dev.carabiner.sim.service.SimulationRun;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs simulations of a mutant until one of them finds a violation. */
final class MutantHunt {
    private MutantHunt() {}

    /**
     * How a mutant was caught.
     *
     * @param by the seed that caught it, or the unit test
     * @param what the violated invariants, and the description of the first
     */
    record Catch(String by, String what) {
        private static final String SEED = "seed ";

        Optional<Long> seed() {
            return by.startsWith(SEED) ? Optional.of(Long.valueOf(by.substring(SEED.length()))) : Optional.empty();
        }

        String invariants() {
            return what.substring(0, what.indexOf(':'));
        }
    }

    /** Hunts a mutant by the unit test that it names, if any, which is quick. Then in simulations, with its recorded seed first. */
    static Optional<Catch> hunt(MutantCompiler compiler, Mutant mutant, long most) {
        Map<String, byte[]> changed = compiler.compile(mutant);
        LongStream recorded =
                Stream.ofNullable(MutantSeeds.read().get(mutant.name())).mapToLong(Long::longValue);
        LongStream seeds = LongStream.concat(recorded, LongStream.rangeClosed(1, most));
        return mutant.test()
                .flatMap(test -> UnitTestRun.failure(new MutantLoader(changed), test)
                        .map(what -> new Catch(test.toString(), "UnitTest: " + what)))
                .or(() -> hunt(changed, seeds, consensusRunOf(mutant)));
    }

    /** Runs seeds 1, 2, … on the code with these classes in the place of the originals. */
    static Optional<Catch> hunt(Map<String, byte[]> changed, long most) {
        return hunt(changed, LongStream.rangeClosed(1, most), Optional.empty());
    }

    private static Optional<Catch> hunt(
            Map<String, byte[]> changed, LongStream seeds, Optional<ConsensusRun> consensus) {
        LongFunction<String> run = simulation(new MutantLoader(changed), consensus);
        try {
            return seeds.mapToObj(seed -> new Catch(Catch.SEED + seed, run.apply(seed)))
                    .filter(caught -> !caught.what().isEmpty())
                    .findFirst();
        } finally {
            if (run instanceof Runnable close) {
                close.run();
            }
        }
    }

    /** Returns the smallest simulation that runs the code; empty if that is the lock simulation. */
    private static Optional<ConsensusRun> consensusRunOf(Mutant mutant) {
        if (JournalMutants.ALL.contains(mutant)) {
            return Optional.of(ConsensusRun.POWER);
        }
        if (FormingMutants.ALL.contains(mutant)) {
            return Optional.of(ConsensusRun.FORMING);
        }
        String edited = SourceTree.MAIN.className(mutant.edits().get(0).type());
        return edited.contains(".consensus.") ? Optional.of(ConsensusRun.GROUPS) : Optional.empty();
    }

    @SuppressWarnings("unchecked")
    private static LongFunction<String> simulation(ClassLoader loader, Optional<ConsensusRun> consensus) {
        try {
            Object copy = consensus.isPresent()
                    ? loader.loadClass(ConsensusRun.class.getName())
                            .getField(consensus.get().name())
                            .get(null)
                    : loader.loadClass(SimulationRun.class.getName())
                            .getConstructor()
                            .newInstance();
            return (LongFunction<String>) copy;
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException(missing);
        }
    }
}
