package dev.carabiner.internal.consensus;

import java.util.function.LongFunction;

/** Runs the simulations of forming and of groups for a hunt of mutants, which cannot name its classes. */
public final class FormingRun implements LongFunction<String>, Runnable {
    /** Returns what the run with this seed violated; empty if it violated nothing. */
    @Override
    public String apply(long seed) {
        try {
            return new FormingSimulation(seed)
                    .run().violations().stream()
                            .findFirst()
                            .or(() -> new GroupSimulation(seed)
                                    .run().violations().stream().findFirst())
                            .orElse("");
        } catch (AssertionError | RuntimeException violation) {
            return "Consensus: " + violation;
        }
    }

    /** Does nothing: a run leaves nothing open. */
    @Override
    public void run() {}
}
