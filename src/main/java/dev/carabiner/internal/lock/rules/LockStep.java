package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The outcome of a batch of commands: the next state, and what the owner may send once the register
 * has confirmed it.
 *
 * @param changed whether {@code next} must be committed; if not, a read that shows the same commit
 *     id verifies the step
 * @param changedGrants the leases that are new, have changed or have ended
 * @param armed the leases whose term starts with the confirmation
 * @param changes what happened to leases, in order, for the clients that watch; each comes with a
 *     change of the state or with an armed lease, so it never requires a confirmation by itself
 * @param ended the leases that have ended, for the history
 */
public record LockStep(
        ShardState next,
        boolean changed,
        Set<GrantId> changedGrants,
        List<AddressedReply> replies,
        List<Push> pushes,
        List<Armed> armed,
        List<LockChange> changes,
        List<Ended> ended) {
    public LockStep {
        // Not Set.copyOf: its order differs from run to run.
        changedGrants = Collections.unmodifiableSet(changedGrants);
        replies = List.copyOf(replies);
        pushes = List.copyOf(pushes);
        armed = List.copyOf(armed);
        changes = List.copyOf(changes);
        ended = List.copyOf(ended);
    }

    /** A step that leaves this state as it is and sends nothing. */
    public static LockStep empty(ShardState state) {
        return new LockStep(state, false, Set.of(), List.of(), List.of(), List.of(), List.of(), List.of());
    }

    /** Whether the step has no change, no reply, no push, and no term to start. */
    public boolean isEmpty() {
        return !changed && replies.isEmpty() && pushes.isEmpty() && armed.isEmpty();
    }

    /** A lease whose term starts or restarts with the confirmation, and the term's length. */
    public record Armed(LeaseKey key, FencingToken token, long termMillis) {}

    /** A lease that has ended, and why. */
    public record Ended(HeldLease lease, LockChange.Cause cause, long wallMillis) {}

    /** One reply, and the attempt that it is for. */
    public record AddressedReply(AttemptId to, LockReply reply) {}
}
