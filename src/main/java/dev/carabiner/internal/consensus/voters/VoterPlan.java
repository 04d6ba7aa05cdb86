package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.consensus.state.Generation;

/**
 * How many members should vote.
 *
 * @param seats how many voters a generation has: 1, 3, 5 or 7. Nothing is served with fewer seats
 */
public record VoterPlan(int seats) {
    public int majority() {
        return seats / 2 + 1;
    }

    /**
     * Returns how many fresh members are needed to form a group. If the addresses of all founders
     * are known, the remaining ones are too few to hold a quorum of an older group.
     *
     * @param founders the number of those addresses; 0 if they are not known
     */
    public int neededToForm(int founders) {
        return Math.max(seats, founders - majority() + 1);
    }

    /** Whether a generation has too few voters to serve. */
    public boolean parks(Generation generation) {
        return generation.voters().size() < seats;
    }
}
