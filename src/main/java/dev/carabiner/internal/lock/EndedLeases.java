package dev.carabiner.internal.lock;

import dev.carabiner.internal.lock.rules.LockStep;
import java.util.List;

/** Hears of the leases that end at an owner, on the coordination context. */
public interface EndedLeases {
    /** The register has confirmed these ends. */
    void confirmed(List<LockStep.Ended> leases);

    /** Some leases may have ended in a commit whose outcome this member will never learn. */
    default void missed() {}
}
