package dev.carabiner.internal.membership;

/**
 * The state that a member wants to have in the register. A later constant replaces an earlier one,
 * never the reverse.
 */
enum DesiredMembership {
    /** No state was requested yet; the member only watches. */
    NONE,
    /** Registered, and active. */
    ACTIVE,
    /**
     * Registered as leaving, or already removed by another member. The member stays active while no
     * other member is active.
     */
    LEAVING,
    /** Not registered. */
    OUT
}
