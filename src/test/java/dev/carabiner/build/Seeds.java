package dev.carabiner.build;

/**
 * Chooses the seeds of tests. A plain {@code verify} runs a sample, which is the same each time.
 * Other runs take all seeds of the simulations, and draw those of properties and fuzz tests. Tag a
 * test that uses this class {@code seeded}, so that {@code -Pslow} runs it again.
 */
public final class Seeds {
    private static final boolean SAMPLE = Boolean.getBoolean("carabiner.sample");

    private Seeds() {}

    /** Returns how many seeds a simulation runs. {@code -Dcarabiner.seeds=N} overrides both numbers. */
    public static int count(int sample, int all) {
        return Integer.getInteger("carabiner.seeds", SAMPLE ? sample : all);
    }

    /** Returns the seed of random inputs. {@code -Dcarabiner.fuzz.seed=N} repeats a run. */
    public static long forInputs() {
        return Long.getLong("carabiner.fuzz.seed", SAMPLE ? 1 : System.nanoTime());
    }
}
