package dev.carabiner.build;

/**
 * Chooses the seeds of tests. A plain {@code verify} runs a sample, which is the same each time.
 * Other runs take all seeds of the simulations, and draw those of properties and fuzz tests. Tag a
 * test that uses this class {@code seeded}, so that {@code -Pslow} runs it again.
 */
public final class Seeds {
    private static final boolean SAMPLE = Boolean.getBoolean("carabiner.sample");

    private Seeds() {}

    /** Whether this run takes only the sample. A simulation gets its seeds from {@code SeedRange}. */
    public static boolean isSample() {
        return SAMPLE;
    }

    /** Returns the seed of random inputs. {@code -Dcarabiner.fuzz.seed=N} repeats a run. */
    public static long forInputs() {
        return Long.getLong("carabiner.fuzz.seed", SAMPLE ? 1 : System.nanoTime());
    }
}
