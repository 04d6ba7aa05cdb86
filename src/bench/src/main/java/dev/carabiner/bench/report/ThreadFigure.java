package dev.carabiner.bench.report;

import java.util.Comparator;
import java.util.Locale;

/** A cost of one operation on the threads of one kind, in the processes of one role. */
public record ThreadFigure(Measure measure, Role role, ThreadKind kind) {
    static final Comparator<ThreadFigure> ORDER = Comparator.comparing(ThreadFigure::measure)
            .thenComparing(ThreadFigure::role)
            .thenComparing(ThreadFigure::kind);

    /** What is counted. */
    public enum Measure {
        CPU("CPU us"),
        ALLOCATED("bytes allocated");

        private final String label;

        Measure(String label) {
            this.label = label;
        }
    }

    /** What a process does. A member has one of the first two roles, if its side names a leader. */
    public enum Role {
        LEADER,
        FOLLOWERS,
        CALLERS,
        OTHERS
    }

    String label() {
        return measure.label + " for one: " + role.name().toLowerCase(Locale.ROOT) + ", " + kind.label();
    }
}
