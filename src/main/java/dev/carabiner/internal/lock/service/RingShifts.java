package dev.carabiner.internal.lock.service;

import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.RingShift;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;

/** Reports to an observer what each new ring moves. */
final class RingShifts {
    private final Shards shards;
    private final LockObserver observer;

    // Owned by the context on which following began.
    private RingView last;

    private RingShifts(RingView first, Shards shards, LockObserver observer) {
        this.last = first;
        this.shards = shards;
        this.observer = observer;
    }

    /** Starts to report each new ring. */
    static void follow(SharedRing ring, Shards shards, LockObserver observer) {
        RingShifts shifts = new RingShifts(ring.view(), shards, observer);
        ring.onChange(shifts::changed);
    }

    private void changed(RingView view) {
        if (view.version() <= last.version()) {
            return;
        }
        RingView before = last;
        last = view;
        observer.ringChanged(RingShift.between(before, view, shards));
    }
}
