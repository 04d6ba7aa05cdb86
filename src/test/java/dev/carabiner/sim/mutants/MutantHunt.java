package dev.carabiner.sim.mutants;

import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/** Runs simulations of a mutant until one of them finds a violation. */
final class MutantHunt {
    private static final String LOCKS = "SimulationRun";
    private static final String CONSENSUS = "ConsensusRun";

    private static final String POWER = "PowerRun";

    private MutantHunt() {}

    /**
     * How a mutant was caught.
     *
     * @param by the seed that caught it, or the unit test
     * @param what the violated invariants, and the description of the first
     */
    record Catch(String by, String what) {
        String invariants() {
            return what.substring(0, what.indexOf(':'));
        }
    }

    /** Hunts a mutant by the unit test that it names, if any, which is quick. Then in simulations. */
    static Optional<Catch> hunt(MutantCompiler compiler, Mutant mutant, long most) {
        Map<String, byte[]> changed = compiler.compile(mutant);
        return mutant.test()
                .flatMap(test -> UnitTestRun.failure(new MutantLoader(changed), test)
                        .map(what -> new Catch(test.toString(), "UnitTest: " + what)))
                .or(() -> hunt(changed, most, simulationOf(mutant)));
    }

    /** Runs seeds 1, 2, … on the code with these classes in the place of the originals. */
    static Optional<Catch> hunt(Map<String, byte[]> changed, long most) {
        return hunt(changed, most, LOCKS);
    }

    private static Optional<Catch> hunt(Map<String, byte[]> changed, long most, String simulation) {
        LongFunction<String> run = simulation(new MutantLoader(changed), simulation);
        try {
            return hunt(run, most);
        } finally {
            ((Runnable) run).run(); // This is how the simulation is closed.
        }
    }

    private static Optional<Catch> hunt(LongFunction<String> run, long most) {
        for (long seed = 1; seed <= most; seed++) {
            String violation = run.apply(seed);
            if (!violation.isEmpty()) {
                return Optional.of(new Catch("seed " + seed, violation));
            }
        }
        return Optional.empty();
    }

    /** Returns the smallest simulation that runs the code. */
    private static String simulationOf(Mutant mutant) {
        if (JournalMutants.ALL.contains(mutant)) {
            return POWER;
        }
        return SourceTree.MAIN.className(mutant.edits().get(0).type()).contains(".consensus.") ? CONSENSUS : LOCKS;
    }

    @SuppressWarnings("unchecked")
    private static LongFunction<String> simulation(ClassLoader loader, String type) {
        try {
            return (LongFunction<String>) loader.loadClass(SourceTree.TESTS.className(type))
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException(missing);
        }
    }
}
