package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.base.binary.Format;
import java.util.Collection;
import java.util.Optional;

/** What a member knows of the others from its connections. A port. */
public interface Contacts {
    /** Returns the newest {@link Format} that this member and all connected ones know. */
    int format();

    /** Returns the format that the cluster is known to write. Before it goes over to one, it may still be rolled back. */
    int writtenFormat();

    /** Returns the ids of all members that are connected. */
    Collection<String> connected();

    /** Whether this is the id of this member, or of a connected one. */
    default boolean isHere(String id) {
        return locationOf(id).isPresent();
    }

    /** Connects to a member, if there is no connection yet. */
    void meet(String id);

    /** Whether this member has had time to find those that started before it. */
    boolean hasSearched();

    /**
     * Whether this life of a member has ended: another one has taken its place, or its address
     * refuses connections. A member that is merely silent may live.
     */
    boolean hasEnded(String id);

    /**
     * Whether another life has taken the place of this one at its address. That proves its end
     * in any case.
     */
    boolean isReplaced(String id);

    /**
     * Returns how many addresses the members were given at which they may form a group; 0 if that
     * is not known, or too few for a group. Then any member takes part that {@link #mayForm}.
     */
    int founders();

    /**
     * Whether this member may form a group without the word of an operator. It must not if other
     * hosts may exist that it was not told of: behind a partition, they could keep a group already.
     */
    boolean mayForm();

    /** Whether a member is at one of these addresses. */
    boolean isFounder(String id);

    /**
     * Whether a dial has reached this member at an entry of {@code cluster.join} that stands for one
     * address. No two such members of one name may run at once.
     */
    boolean isListed(String id);

    /** Returns where this member or a connected one runs; empty for any other. */
    Optional<Location> locationOf(String id);
}
