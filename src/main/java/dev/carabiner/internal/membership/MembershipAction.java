package dev.carabiner.internal.membership;

import dev.carabiner.Member;

/** What to do after a value of the ring register was read. */
sealed interface MembershipAction {
    <R> R match(Cases<R> cases);

    /** One case for each action. */
    interface Cases<R> {
        R settled();

        R blocked(Blocked blocked);

        R write(Write write);

        R refused(Refused refused);
    }

    /** Do nothing: the register has the wanted value. */
    record Settled() implements MembershipAction {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.settled();
        }
    }

    /** Wait: a same-name member is in the register, and is not known to be gone. */
    record Blocked(Member holder) implements MembershipAction {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.blocked(this);
        }
    }

    /** Replace the value with this one. */
    record Write(RingDescriptor next) implements MembershipAction {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.write(this);
        }
    }

    /** Give up: this member is incompatible with the cluster. */
    record Refused(String reason) implements MembershipAction {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.refused(this);
        }
    }
}
