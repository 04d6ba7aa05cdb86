package dev.carabiner.internal.member;

import dev.carabiner.internal.membership.MembershipVerticle;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.ring.HashRing;
import io.vertx.core.Future;

/** Shows a member's ring to the application in its process. May be used from any context. */
public final class MemberRing {
    private final MembershipVerticle membership;
    private final SharedRing shared;

    MemberRing(MembershipVerticle membership) {
        this.membership = membership;
        this.shared = membership.ring();
    }

    /**
     * The ring at one moment.
     *
     * @param version rises with every change of the members
     * @param ring built from the active members; empty while there are too few of them
     */
    public record Snapshot(long version, HashRing ring) {}

    /** Returns the latest ring, without waiting. Its version never falls. */
    public Snapshot now() {
        RingView view = shared.view();
        return new Snapshot(view.version(), view.ring());
    }

    /** Gives this member its share of the keys. Completes on the caller's context. */
    public Future<Void> takeKeys() {
        return membership.takeKeys();
    }

    /**
     * Calls {@code listener} after each change, on a context of the caller's.
     *
     * @return removes the listener when it is run; one more call may be on its way then
     */
    public Runnable onChange(Runnable listener) {
        return shared.onChange(view -> listener.run());
    }
}
