package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;

/**
 * A message that the owner sends to a coordinator unasked, once the register has verified its
 * content. It is a hint and may be lost.
 */
public sealed interface Push {
    /** The coordinator that receives the message. */
    String coordinator();

    /** The lease that the message is about. */
    LeaseKey key();

    /**
     * A wait was granted. Its coordinator must confirm the grant within
     * {@link LockLimits#CONFIRMATION_TIMEOUT}.
     *
     * @param invocation the invocation that got the grant; another one under the same lease id may
     *     have other arguments
     * @param ticket the place in the queue, which the wait takes again if the grant lapses
     */
    record GrantedFromQueue(InvocationId invocation, LeaseKey key, FencingToken token, Ticket ticket) implements Push {
        @Override
        public String coordinator() {
            return invocation.coordinator();
        }
    }

    /**
     * The owner refused a wait that was reclaimed: for example, the wait or the lease that it
     * became has ended.
     *
     * @param invocation the invocation that was refused; the coordinator may have begun a later one
     *     under the same lease id since
     */
    record WaitEnded(InvocationId invocation, LeaseKey key, Refusal reason, String message) implements Push {
        @Override
        public String coordinator() {
            return invocation.coordinator();
        }
    }

    /** A lease has ended, and not through the coordinator that used it last. */
    record LeaseLost(String coordinator, LeaseKey key, FencingToken token, Loss loss, String reason) implements Push {}

    /** How a lease was lost. */
    enum Loss {
        EXPIRED,
        BROKEN,
        /** Released or cancelled through another coordinator. */
        RELEASED
    }
}
