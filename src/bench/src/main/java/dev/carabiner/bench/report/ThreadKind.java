package dev.carabiner.bench.report;

import java.util.Arrays;
import java.util.List;

/** What a thread is for, by the first 15 characters of its name, which are all that Linux keeps. */
public enum ThreadKind {
    /** A member coordinates on the loop on which Vert.x accepts connections. */
    COORDINATION("coordination loop", "vert.x-acceptor"),
    EVENT_LOOPS("event loops", "vert.x-eventloo"),
    COLLECTOR("garbage collector", "GC Thread", "G1 ", "VM Thread"),
    COMPILERS("compilers", "C1 Compiler", "C2 Compiler", "Sweeper thread"),
    OTHER("other threads");

    private final String label;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> prefixes;

    ThreadKind(String label, String... prefixes) {
        this.label = label;
        this.prefixes = List.of(prefixes);
    }

    public static ThreadKind of(String name) {
        return Arrays.stream(values())
                .filter(kind -> kind.prefixes.stream().anyMatch(name::startsWith))
                .findFirst()
                .orElse(OTHER);
    }

    String label() {
        return label;
    }
}
