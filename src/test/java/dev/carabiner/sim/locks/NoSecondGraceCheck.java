package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.FencingToken;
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
        return stands.stream()
                .dropWhile(NoSecondGraceCheck::looksNew)
                .filter(NoSecondGraceCheck::looksNew)
                .findFirst();
    }

    /** Whether the last token is a base. */
    private static boolean looksNew(Stand stand) {
        long last = stand.lastToken();
        return last == 0 || new FencingToken(last - 1).nextBase().value() == last;
    }
}
