package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.lock.EndedLeases;
import dev.carabiner.internal.lock.messages.MemberMessage.HandedOver.Handed;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Push;
import java.util.List;
import java.util.Optional;

/** Sends what a lane has to say, once it is known to be true. */
interface LaneOutput {
    void answer(AttemptId to, LockReply reply);

    void push(Push push);

    /**
     * Sends changes of leases, in order, to the members that watch; after the answers of the
     * same step.
     */
    void changed(List<LockChange> changes);

    /** Tells every member that this one serves the shard now, so that they reclaim their waits. */
    void announceClaim(int shard, long epoch);

    /** Asks the owner that the register names to hand over the shard. */
    void askToHandOver(String owner, int shard, long epoch);

    /** Answers a request to hand over; {@code handed} is empty if there is nothing to hand over. */
    void handOver(String successor, int shard, Optional<Handed> handed);

    /** Hears of leases that have ended. */
    EndedLeases ended();
}
