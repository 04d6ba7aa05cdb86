package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.settings.ParsedOptions;

/** Whether {@code cluster.join} lets a member form a group when it finds none. */
enum JoinList {
    /** The member forms a group with the others. */
    SUFFICIENT,

    /** The list does not name this member, so it waits for those that it names. */
    WITHOUT_THIS_MEMBER,

    /** The member does not vote, so it forms no group, whatever the list says. */
    NON_VOTER,

    /** The list has fewer entries than voters: only an operator can rule out another group. */
    TOO_SHORT;

    /**
     * Judges the length of the list. Only the mesh can find out whether it names this member.
     *
     * @param loopback whether only this host can reach the member. No partition can hide a group then
     */
    static JoinList of(ParsedOptions.Cluster settings, boolean loopback) {
        if (!settings.vote()) {
            return NON_VOTER;
        }
        boolean needed = settings.voters() > 1 && !loopback;
        return needed && settings.join().size() < settings.voters() ? TOO_SHORT : SUFFICIENT;
    }
}
