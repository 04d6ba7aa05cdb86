package dev.carabiner.internal.ports;

import java.time.Duration;
import java.util.Set;

/**
 * The members that the cluster engine considers alive. A port. Members may disagree for a while,
 * above all when one joins.
 */
@FunctionalInterface
public interface LiveMembers {
    /** How long a silent member may look alive to the engine, at most. */
    Duration SILENCE_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The ids of all members that the engine now considers alive, this one included. Never blocks.
     */
    Set<String> ids();

    /** Whether this member leads the registers. */
    default boolean leads() {
        return false;
    }

    /** The size of all registers at the last read of the ring register; 0 at a member that keeps none. */
    default long registerBytes() {
        return 0;
    }

    /** Whether this member may take others out of the ring. Only the leader may, unless it runs no membership. */
    default boolean mayRemoveOthers() {
        return true;
    }

    /**
     * When the group began that answered the last read of the ring register, or a later one, in
     * milliseconds since 1970. An engine without groups says 0.
     */
    default long groupBornMillis() {
        return 0;
    }
}
