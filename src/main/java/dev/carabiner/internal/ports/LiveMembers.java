package dev.carabiner.internal.ports;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The failure detector: the members that are alive, judged by mesh connections in
 * {@code FailureDetector}. A port. Members may disagree for a while, especially when one joins.
 */
@FunctionalInterface
public interface LiveMembers {
    /** How long a silent member may look alive, at most. */
    Duration SILENCE_TIMEOUT = Duration.ofSeconds(5);

    /** The ids of all members that are alive now, this one included. Never blocks. */
    Set<String> ids();

    /** Whether this member is the Raft leader. */
    default boolean leads() {
        return false;
    }

    /** The id of the Raft leader, if this member knows one. */
    default Optional<String> leader() {
        return Optional.empty();
    }

    /** Whether that member is connected, and has announced this one as its leader. */
    default boolean isFollowedBy(String id) {
        return false;
    }

    /** The size of all registers at the last read of the ring; 0 if this member stores none. */
    default long registerBytes() {
        return 0;
    }

    /** The same for the largest register alone. */
    default long largestRegisterBytes() {
        return 0;
    }

    /**
     * Whether this member may take others out of the ring. Only the leader may, unless it runs no
     * membership.
     */
    default boolean mayRemoveOthers() {
        return true;
    }

    /**
     * When the group formed, in milliseconds since 1970: the group that served the last read of the
     * ring register, or a later group. 0 if there are no groups.
     */
    default long groupBornMillis() {
        return 0;
    }
}
