package dev.carabiner.sim.locks;

import java.util.List;
import java.util.Optional;

/** A shard whose grace has ended never looks like a new one again, so no later owner waits out a grace. */
public final class NoSecondGraceCheck implements LockCheck {
    @Override
    public Optional<String> violation(LockHistory history) {
        return history.stands().stream()
                .flatMap(stands -> newAgain(stands).stream())
                .map(stand -> "another grace begins with " + stand)
                .findFirst();
    }

    private static Optional<Stand> newAgain(List<Stand> stands) {
        return stands.stream().dropWhile(Stand::isNew).filter(Stand::isNew).findFirst();
    }
}
