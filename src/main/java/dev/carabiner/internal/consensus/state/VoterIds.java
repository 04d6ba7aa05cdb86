package dev.carabiner.internal.consensus.state;

import java.util.Optional;

/**
 * The ids of <b>durable</b> members: those that have a data directory. Such an id identifies the
 * directory, and so survives a restart. Any other id identifies one incarnation.
 */
public final class VoterIds {
    private static final String DURABLE = "dir:";

    private VoterIds() {}

    /** Returns {@code dir:ID:NAME}. The id of the directory has no colon. */
    public static String durable(String directory, String name) {
        return DURABLE + directory + ":" + name;
    }

    public static boolean isDurable(String id) {
        return id.startsWith(DURABLE) && endOfDirectory(id) >= 0;
    }

    /** Returns the name of a durable member; empty for any other. */
    public static Optional<String> nameOf(String id) {
        return isDurable(id) ? Optional.of(id.substring(endOfDirectory(id) + 1)) : Optional.empty();
    }

    /** Returns the id of the directory of a durable member. */
    public static String directoryOf(String id) {
        return id.substring(DURABLE.length(), endOfDirectory(id));
    }

    private static int endOfDirectory(String id) {
        return id.indexOf(':', DURABLE.length());
    }
}
