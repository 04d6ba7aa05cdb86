package dev.carabiner.internal.membership;

import dev.carabiner.Member;

/** What to do after a value of the ring register was read. */
sealed interface MembershipAction {
    /** Do nothing: the register has the wanted value. */
    record Settled() implements MembershipAction {}

    /** Wait: a same-name member is in the register, and is not known to be gone. */
    record Blocked(Member holder) implements MembershipAction {}

    /** Replace the value with this one. */
    record Write(RingDescriptor next) implements MembershipAction {}

    /** Give up: this member is incompatible with the cluster. */
    record Refused(String reason) implements MembershipAction {}
}
