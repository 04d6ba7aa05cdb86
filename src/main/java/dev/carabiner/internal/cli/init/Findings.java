package dev.carabiner.internal.cli.init;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a run has skipped, or has found amiss.
 *
 * @param faults those with which the folder would not work
 */
record Findings(List<String> notes, List<String> faults) {
    Findings() {
        this(new ArrayList<>(), new ArrayList<>());
    }

    List<String> lines() {
        return Stream.concat(
                        notes.stream().map("Note: "::concat), faults.stream().map("Not complete: "::concat))
                .distinct()
                .toList();
    }
}
