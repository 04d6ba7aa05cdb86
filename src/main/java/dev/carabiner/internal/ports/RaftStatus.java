package dev.carabiner.internal.ports;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The state of the voters, as this member sees it.
 *
 * @param members how many voters are present
 * @param required how many voters there should be
 * @param survives how many voters may fail at once without the loss of a lease
 * @param explanation one line for people: what is missing, and what can be done
 * @param group the group of registers; empty before it has formed
 * @param survivors the voters that wait for {@code --begin-anew}, first the one to name; empty in any
 *     other state
 * @param diskFailure why this member cannot write its journal, in a sentence without a path
 */
public record RaftStatus(
        State state,
        int members,
        int required,
        int survives,
        String explanation,
        Optional<Group> group,
        List<Survivor> survivors,
        Optional<String> diskFailure) {
    /** Ordered from good to bad, except {@code forming}. */
    public enum State {
        /** The members have not found each other yet; nothing can be read or written. */
        FORMING,
        /** All are present. */
        WHOLE,
        /** Some are missing, but a quorum responds. */
        DEGRADED,
        /** Too few voters are left to serve. They only keep the registers until others join. */
        PARKED,
        /**
         * Enough are present, but they do not respond at the moment: they are electing a leader, or
         * are too busy.
         */
        SILENT,
        /** No quorum responds; nothing can be read or written. */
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
     *     continues with them alone
     * @param generation the number of the generation; it rises with other voters or a new Raft log
     * @param begun when the group formed
     * @param voters the ids of the members that vote
     * @param durable the ids of the voters that have a data directory. A durable voter that is not
     *     connected has no id, so its name appears here, in {@code voters} and in {@code missing}
     * @param missing the voters that do not respond: the names of durable ones, and the addresses of others
     * @param names the names of the voters, in the order of {@code voters}
     * @param slow the names of the voters whose disks are slow
     * @param starved the names of the voters that lack processor time
     * @param priorities those above 0 of the connected members, by name
     * @param leader the id of the member that leads, if there is one
     */
    public record Group(
            String id,
            long generation,
            Instant begun,
            List<String> voters,
            List<String> durable,
            List<String> missing,
            List<String> names,
            List<String> slow,
            List<String> starved,
            Map<String, Integer> priorities,
            Optional<String> leader) {}

    /**
     * A voter that keeps the registers of a group that can never commit again.
     *
     * @param id of the member
     */
    public record Survivor(String id, String name) {}

    /** Whether the cluster is to have one voter, and the named member is that one. */
    public boolean isOnlyVoter(String name) {
        return required == 1 && group.filter(own -> own.names().contains(name)).isPresent();
    }

    /** Whether too many voters are missing for any read or write. */
    public boolean isLost() {
        return state == State.LOST || state == State.PARKED;
    }
}
