package dev.carabiner.internal.ports;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The state of the members that keep the registers by Raft, as this member sees it.
 *
 * @param members how many of them are here
 * @param required how many there are to be
 * @param survives how many of them may end at once without the loss of a lease
 * @param explanation one line for people: what is missing, and what can be done
 * @param group the group of registers; empty before it has formed
 * @param survivors the voters that wait for {@code --begin-anew}, first the one to name; empty in any
 *     other state
 */
public record RaftStatus(
        State state,
        int members,
        int required,
        int survives,
        String explanation,
        Optional<Group> group,
        List<Survivor> survivors) {
    /** Ordered from good to bad, except {@code forming}. */
    public enum State {
        /** The members have not found each other yet; nothing can be read or written. */
        FORMING,
        /** All are present. */
        WHOLE,
        /** Some are missing, but a majority answers. */
        DEGRADED,
        /** So many have left that the rest only keeps the registers, until others come. */
        PARKED,
        /**
         * Enough are present, but they do not answer at the moment: they are electing a leader, or
         * are too busy.
         */
        SILENT,
        /** No majority answers; nothing can be read or written. */
        LOST;

        private final String label = name().toLowerCase(Locale.ROOT);

        public String label() {
            return label;
        }
    }

    /**
     * The present generation of the registers.
     *
     * @param id of the group; a new one each time the registers begin with nothing, or one member
     *     goes on with them alone
     * @param generation how often the group has begun anew, with other voters or a shorter log
     * @param begun when the group began
     * @param voters the ids of the members that vote
     * @param durable the ids of those of them that have a data directory. One that is not connected has no
     *     id, and stands here and in {@code voters} and {@code missing} with its name
     * @param missing the addresses of those of them that do not answer
     * @param leader the id of the member that leads, if there is one
     */
    public record Group(
            String id,
            long generation,
            Instant begun,
            List<String> voters,
            List<String> durable,
            List<String> missing,
            Optional<String> leader) {}

    /**
     * A voter that keeps the registers of a group that can never commit again.
     *
     * @param id of the member
     */
    public record Survivor(String id, String name) {}

    /** Whether so many are missing that nothing can be read or written. */
    public boolean isLost() {
        return state == State.LOST || state == State.PARKED;
    }
}
