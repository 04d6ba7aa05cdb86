package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.lock.EndedLeases;
import dev.carabiner.internal.lock.messages.MemberMessage.HandedOver.HandoverState;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Push;
import java.util.List;
import java.util.Optional;

/** Sends the messages of a lane. The lane calls it only with outcomes that are verified. */
interface LaneOutput {
    void reply(AttemptId to, LockReply reply);

    void push(Push push);

    /** Sends changes of leases to the watching members, in order, after the step's replies. */
    void changed(List<LockChange> changes);

    /** Announces to all members that this one serves the shard, so they reclaim their waits. */
    void broadcastClaim(int shard, long epoch);

    /** Requests a handover from the owner that the register names. */
    void requestHandover(String owner, int shard, long epoch);

    /** Replies to a handover request; {@code handed} is empty if there is nothing to hand over. */
    void handOver(String successor, int shard, Optional<HandoverState> handed);

    EndedLeases ended();
}
