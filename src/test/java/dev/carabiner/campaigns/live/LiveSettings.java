package dev.carabiner.campaigns.live;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The settings of a run.
 *
 * @param raft number of Raft members, at most the number of members
 * @param clients number of client programs that use locks
 * @param requestsPerSecond the highest rate, probes included
 * @param namespaces whether to make network namespaces, where that is allowed
 * @param tls whether the members use certificates between them
 * @param faults kinds of faults to choose from; those that are impossible here are left out
 * @param directory where the report and the logs of the members go
 */
record LiveSettings(
        long seed,
        Duration duration,
        int members,
        int raft,
        int clients,
        int requestsPerSecond,
        boolean namespaces,
        boolean tls,
        List<Fault> faults,
        Path directory) {
    /** Each fault that tests the directories has many forms, so it is drawn this many times as often. */
    private static final int DIRECTORY_FAULT_WEIGHT = 4;

    LiveSettings {
        faults = List.copyOf(faults);
        if (members < 3 || members > 9) {
            throw new IllegalArgumentException("carabiner.live.members: " + members + " (expected: 3 to 9)");
        }
        if ((raft != 3 && raft != 5 && raft != 7) || raft > members) {
            throw new IllegalArgumentException(
                    "carabiner.live.raft: " + raft + " (expected: 3, 5 or 7, at most the members, " + members + ")");
        }
    }

    /** Reads the settings from the system properties {@code carabiner.live.*}. */
    static LiveSettings ofProperties() {
        String names = System.getProperty("carabiner.live.faults", "");
        return new LiveSettings(
                Long.getLong("carabiner.live.seed", System.nanoTime() & 0xffffff),
                Duration.ofMillis(
                        (long) (60_000 * Double.parseDouble(System.getProperty("carabiner.live.minutes", "10")))),
                Integer.getInteger("carabiner.live.members", 5),
                Integer.getInteger("carabiner.live.raft", 3),
                Integer.getInteger("carabiner.live.clients", 60),
                Integer.getInteger("carabiner.live.rate", 300),
                !Boolean.getBoolean("carabiner.live.loopback"),
                Boolean.getBoolean("carabiner.live.tls"),
                names.isBlank() ? allFaults() : faults(names),
                Path.of("target", "live"));
    }

    private static List<Fault> allFaults() {
        return Arrays.stream(Fault.values())
                .flatMap(fault ->
                        Collections.nCopies(fault.testsDirectories() ? DIRECTORY_FAULT_WEIGHT : 1, fault).stream())
                .toList();
    }

    private static List<Fault> faults(String names) {
        return Arrays.stream(names.split(",", -1)).map(Fault::valueOf).toList();
    }
}
