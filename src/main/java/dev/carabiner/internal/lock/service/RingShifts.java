package dev.carabiner.internal.lock.service;

import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.RingShift;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;

/** Reports to an observer what each new ring moves. */
final class RingShifts {
    private final String memberId;
    private final Shards shards;
    private final LockObserver observer;

    // Owned by the context on which following began.
    private RingView last;

    private RingShifts(String memberId, RingView first, Shards shards, LockObserver observer) {
        this.memberId = memberId;
        this.last = first;
        this.shards = shards;
        this.observer = observer;
    }

    /** Starts to report each new ring. */
    static void follow(String memberId, SharedRing ring, Shards shards, LockObserver observer) {
        RingShifts shifts = new RingShifts(memberId, ring.view(), shards, observer);
        ring.onChange(shifts::changed);
    }

    private void changed(RingView view) {
        if (view.version() <= last.version()) {
            return;
        }
        RingView before = last;
        last = view;
        // A member that joins a cluster first sees a ring that was there before, which moves nothing.
        boolean joins = before.members().isEmpty()
                && view.members().stream().anyMatch(member -> !member.id().equals(memberId));
        observer.ringChanged(RingShift.between(joins ? view : before, view, shards));
    }
}
