package dev.carabiner.internal.consensus;

import dev.carabiner.internal.consensus.state.Operation;

/** Lets tests in other packages bring a token floor into a group. */
public final class ForeignFloor {
    private ForeignFloor() {}

    /** Asks for a raise once, as a member does that comes from another group. */
    public static void raise(Consensus member, long floor) {
        var _ = member.call(new Operation.Raise(floor));
    }
}
