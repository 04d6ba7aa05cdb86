package dev.carabiner.internal.lock.coordinator;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The state of a {@link PendingAcquire}. A free lock takes it from {@code NEW} through
 * {@code REQUESTING} to {@code ENDED}; a held one also through {@code QUEUED} and
 * {@code CONFIRMING}.
 */
enum AcquirePhase {
    NEW,
    /** It waits in the {@link AcquireBacklog}. No owner knows of it. */
    BACKLOG,
    /** Its caller cancelled it in the backlog, and the owner has yet to reply to that cancel. */
    CANCELLING,
    /** The coordinator awaits the owner's reply to the acquire. */
    REQUESTING,
    /** The owner has it in the wait queue of its lock. */
    QUEUED,
    /** The owner granted it from the wait queue, and the coordinator is confirming the grant. */
    CONFIRMING,
    /** The coordinator has given it up, and awaits the owner's reply to the withdrawal. */
    WITHDRAWING,
    ENDED;

    /**
     * The table of all legal transitions: the event, the phase after it, and the phases in which it
     * may occur. {@code WITHDRAWING} never leads to a delivery, and nothing follows {@code ENDED}.
     */
    enum Transition {
        /** The window of new acquires is full. */
        DEFER(BACKLOG, NEW),
        /** The window has room, or the acquire needs none because it renews a live lease. */
        ADMIT(REQUESTING, NEW, BACKLOG),
        /** The caller cancels before the acquire was sent. */
        CANCEL_UNSENT(CANCELLING, BACKLOG),
        /** The caller retried, the grant lapsed, or only a new acquire can show the outcome. */
        RESEND(REQUESTING, REQUESTING, CANCELLING, QUEUED, CONFIRMING),
        /** The owner replied with a ticket. */
        QUEUE(QUEUED, REQUESTING),
        /** The owner pushed a grant, which may overtake the ticket; or the caller retried. */
        CONFIRM(CONFIRMING, QUEUED, REQUESTING, CONFIRMING),
        /**
         * The owner granted or confirmed the lease. {@code QUEUED} is for an early confirmation.
         */
        DELIVER(ENDED, REQUESTING, CONFIRMING, QUEUED),
        /** The wait is over, the caller is gone, the outcome is unknown, or the owner was busy. */
        WITHDRAW(WITHDRAWING, REQUESTING, QUEUED, CONFIRMING, WITHDRAWING),
        /** It ends without a lease: refused, cancelled, withdrawn, redirected, or at a shutdown. */
        FAIL(ENDED, BACKLOG, CANCELLING, REQUESTING, QUEUED, CONFIRMING, WITHDRAWING);

        final AcquirePhase to;

        @SuppressWarnings("ImmutableEnumChecker") // Never changed. An EnumSet is a test of one bit.
        private final Set<AcquirePhase> from;

        Transition(AcquirePhase to, AcquirePhase... from) {
            this.to = to;
            this.from = EnumSet.copyOf(List.of(from));
        }

        boolean isLegalIn(AcquirePhase phase) {
            return from.contains(phase);
        }
    }
}
