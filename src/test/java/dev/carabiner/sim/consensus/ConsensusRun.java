package dev.carabiner.sim.consensus;

import java.util.List;
import java.util.function.LongFunction;

/** The simulations of the consensus for a hunt of mutants, which can call them only through types of the JDK. */
public enum ConsensusRun implements LongFunction<String> {
    GROUPS,
    FORMING,
    POWER;

    /** Returns what the run with this seed violated; empty if it violated nothing. */
    @Override
    public String apply(long seed) {
        try {
            return violations(seed).stream().findFirst().orElse("");
        } catch (AssertionError | RuntimeException violation) {
            return "Consensus: " + violation;
        }
    }

    private List<String> violations(long seed) {
        return switch (this) {
            case GROUPS -> {
                var _ = new ConsensusSimulation(seed).run();
                yield new GroupSimulation(seed).run().violations();
            }
            case FORMING -> {
                List<String> violations = new FormingSimulation(seed).run().violations();
                yield violations.isEmpty() ? new GroupSimulation(seed).run().violations() : violations;
            }
            case POWER -> new PowerSimulation(seed).run().violations();
        };
    }
}
