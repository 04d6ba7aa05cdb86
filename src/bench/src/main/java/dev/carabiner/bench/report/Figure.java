package dev.carabiner.bench.report;

/** What can be measured in a round. The costs of operations are those of all processes of a side. */
public enum Figure {
    RATE("operations a second"),
    MEAN("mean time, us"),
    P50("p50, us"),
    P99("p99, us"),
    P999("p99.9, us"),
    WORST_WAIT("worst wait over mean wait"),
    OVERTAKEN("waits overtaken by a later one"),
    HOLDERS("most holders at once"),
    CPU("CPU seconds for 1,000 operations"),
    CPU_WITHOUT_COMPILERS("CPU us for one, without compilers"),
    SWITCHES("context switches for one"),
    ALLOCATED("bytes allocated for one, in JVMs"),
    WRITTEN("bytes written for one"),
    IDLE_CPU("CPU seconds a minute, for each member"),
    WAKE_UPS("wake-ups a second, for each member"),
    IDLE_WRITTEN("bytes written a second, for each member"),
    RESIDENT_AT_START("RSS after the start, MB for each member"),
    RESIDENT("RSS now, MB for each member"),
    HEAP("heap in use, MB of all members"),
    HEAP_ADDED("heap above the start, MB of all members"),
    HEAP_AT_OWNER("bytes of heap for a wait, at the owner"),
    HEAP_OF_WAIT("bytes of heap for a wait, at owner and coordinator"),
    HEAP_OF_ENTITY("bytes of heap for an instance, with its key"),
    THREADS("more threads, at owner and coordinator"),
    SECONDS("seconds to grant all");

    private final String label;

    Figure(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }
}
