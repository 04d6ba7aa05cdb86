package dev.carabiner.internal.lock;

import dev.carabiner.internal.lock.rules.LockStep;
import java.util.List;

/** Is notified of the leases that end at an owner, on the coordination context. */
public interface EndedLeases {
    /** Reports leases whose end the register has verified. */
    void confirmed(List<LockStep.Ended> leases);

    /** Reports that leases may have ended in a commit whose outcome this member cannot learn. */
    default void missed() {}
}
