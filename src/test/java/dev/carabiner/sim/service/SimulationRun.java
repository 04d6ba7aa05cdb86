package dev.carabiner.sim.service;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Runs one simulation after the other on one thread, and also counts what the code itself logs as a
 * bug as a violation. Its interface uses only types of the JDK, so that code outside can call a
 * copy of it in another class loader.
 */
public final class SimulationRun implements LongFunction<String>, AutoCloseable, Runnable {
    // Keep a reference, because otherwise the logger and its level could be garbage-collected.
    private static final Logger LOGGER = Logger.getLogger("dev.carabiner");

    /** Errors that report a lost lease, and no bug. The checks decide whether it may be lost. */
    private static final List<String> LOSSES = List.of("was lost while held", "has not stopped here");

    private final Thread thread = Thread.currentThread();
    private final List<String> bugs = new ArrayList<>();
    private final Handler handler = new Bugs();

    public SimulationRun() {
        LOGGER.addHandler(handler);
    }

    /** Makes the code log only bugs, and not to the console, until {@link #speak}. */
    public static void hush() {
        LOGGER.setLevel(Level.SEVERE);
        LOGGER.setUseParentHandlers(false);
    }

    public static void speak() {
        LOGGER.setLevel(null);
        LOGGER.setUseParentHandlers(true);
    }

    private final class Bugs extends Handler {
        @Override
        public void publish(LogRecord entry) {
            if (Thread.currentThread() == thread
                    && entry.getLevel().intValue() >= Level.SEVERE.intValue()
                    && LOSSES.stream().noneMatch(entry.getMessage()::contains)) {
                bugs.add(entry.getMessage() + " " + entry.getThrown());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    @Override
    public void close() {
        LOGGER.removeHandler(handler);
    }

    /** Closes this run, for callers that can use only types of the JDK. */
    @Override
    public void run() {
        close();
    }

    /**
     * Runs that seed and returns the violated invariants with what happened; empty if there were
     * none, or if the seed is not {@linkplain SimulationProfile#isWanted wanted}.
     */
    @Override
    public String apply(long seed) {
        if (!SimulationProfile.of(seed).isWanted()) {
            return "";
        }
        try {
            var _ = run(new LockSimulation(seed));
            return "";
        } catch (LockSimulation.Violation violation) {
            return String.valueOf(violation.getMessage());
        }
    }

    /** @throws LockSimulation.Violation if an invariant was violated */
    LockSimulation.Summary run(LockSimulation simulation) {
        return watch(simulation::run);
    }

    /** Runs any simulation, and turns what it throws or logs as a bug into a violation. */
    <T> T watch(Supplier<T> simulation) {
        bugs.clear();
        T summary;
        try {
            summary = simulation.get();
        } catch (LockSimulation.Violation violation) {
            throw violation;
        } catch (AssertionError | RuntimeException broken) {
            throw new LockSimulation.Violation(List.of("NoBugs"), broken.toString(), broken);
        }
        if (!bugs.isEmpty()) {
            throw new LockSimulation.Violation(List.of("NoBugs"), bugs.get(0), null);
        }
        return summary;
    }
}
