package dev.carabiner.bench.report;

import java.util.Locale;

/** Where in a cluster something is. */
public enum Place {
    /** On the member that leads the registers. */
    LEADER,
    /** On another member. */
    FOLLOWER;

    /** Returns the word for this place. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
