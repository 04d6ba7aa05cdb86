package dev.carabiner.sim.service;

import dev.carabiner.sim.SimThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;

/** The combined results of many seeds, and their speed; {@link SimThreads} run them in parallel. */
record SimulationTally(
        int seeds,
        int consensusSeeds,
        int threads,
        double seconds,
        Duration simulated,
        long calls,
        long grants,
        long claims,
        Map<String, Integer> reached,
        List<String> failures) {
    /** A long run says after so many seeds how far it is. */
    private static final int PROGRESS_INTERVAL = 500;

    private static final SimulationTally NOTHING =
            new SimulationTally(0, 0, SimThreads.COUNT, 0, Duration.ZERO, 0, 0, 0, Map.of(), List.of());

    SimulationTally {
        reached = Collections.unmodifiableMap(new TreeMap<>(reached));
        failures = List.copyOf(failures);
    }

    /** The kinds of runs. Each has seeds of its own. */
    enum Kind {
        ANY("LockSimulationTest#anyFaults_allPromisesHold"),
        DIRECTORIES("DirectorySimulationTest");

        private final String test;

        Kind(String test) {
            this.test = test;
        }

        SimulationProfile profile(long seed) {
            return this == ANY ? SimulationProfile.of(seed) : SimulationProfile.withDirectories(seed);
        }
    }

    /** Runs these seeds, and prints each failure as it occurs. */
    static SimulationTally of(Kind kind, long first, int seeds) {
        long start = System.nanoTime();
        AtomicLong next = new AtomicLong(first);
        Callable<SimulationTally> part = () -> part(kind, next, first + seeds);
        SimulationTally sum = NOTHING;
        for (SimulationTally one : SimThreads.run(Collections.nCopies(SimThreads.COUNT, part))) {
            sum = sum.plus(one);
        }
        return sum.in((System.nanoTime() - start) / 1e9);
    }

    private static SimulationTally part(Kind kind, AtomicLong next, long end) {
        SimulationTally sum = NOTHING;
        try (SimulationRun run = new SimulationRun()) {
            for (long seed = next.getAndIncrement(); seed < end; seed = next.getAndIncrement()) {
                if (kind.profile(seed).isWanted()) {
                    sum = sum.plus(one(run, kind, seed));
                }
                if (seed % PROGRESS_INTERVAL == 0) {
                    System.out.println("lock simulation: at seed " + seed);
                }
            }
        }
        return sum;
    }

    private static SimulationTally one(SimulationRun run, Kind kind, long seed) {
        LockSimulation simulation = new LockSimulation(seed, kind.profile(seed));
        LockSimulation.Summary summary = new LockSimulation.Summary(0, 0, 0, Map.of());
        List<String> failures = List.of();
        try {
            summary = run.run(simulation);
        } catch (LockSimulation.Violation violation) {
            failures = List.of("seed " + seed + ", " + violation.getMessage() + "\nreplay: mvn -q test -Dtest="
                    + kind.test + " -Dcarabiner.seed=" + seed);
            System.out.println(failures.get(0));
        }
        Duration simulated = simulation.scheduler().elapsed();
        return new SimulationTally(
                1,
                kind.profile(seed).consensus() ? 1 : 0,
                SimThreads.COUNT,
                0,
                simulated,
                summary.calls(),
                summary.grants(),
                summary.claims(),
                summary.reached(),
                failures);
    }

    private SimulationTally plus(SimulationTally other) {
        List<String> all = new ArrayList<>(failures);
        all.addAll(other.failures);
        Map<String, Integer> both = new TreeMap<>(reached);
        other.reached.forEach((what, times) -> both.merge(what, times, Integer::sum));
        return new SimulationTally(
                seeds + other.seeds,
                consensusSeeds + other.consensusSeeds,
                threads,
                0,
                simulated.plus(other.simulated),
                calls + other.calls,
                grants + other.grants,
                claims + other.claims,
                both,
                all);
    }

    private SimulationTally in(double time) {
        return new SimulationTally(
                seeds, consensusSeeds, threads, time, simulated, calls, grants, claims, reached, failures);
    }

    long grantsPerMinute() {
        return grants * 60 / Math.max(1, simulated.toSeconds());
    }

    @Override
    public String toString() {
        return String.format(
                "lock simulation: %d seeds (%d on the real consensus) on %d thread(s) in %.0f s: "
                        + "%.0f seeds a minute, %.0f simulated seconds a second; "
                        + "a seed: %.0f simulated seconds, %d calls, %d grants, %d claims; %d violations; reached: %s",
                seeds,
                consensusSeeds,
                threads,
                seconds,
                seeds * 60 / seconds,
                simulated.toMillis() / 1e3 / seconds,
                simulated.toMillis() / 1e3 / Math.max(1, seeds),
                calls / Math.max(1, seeds),
                grants / Math.max(1, seeds),
                claims / Math.max(1, seeds),
                failures.size(),
                reached);
    }
}
