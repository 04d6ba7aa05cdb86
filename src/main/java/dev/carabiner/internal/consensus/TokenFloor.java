package dev.carabiner.internal.consensus;

import java.util.Optional;

/**
 * Carries the tokens of a group that this member has left into the next one. Resources have seen
 * those tokens, and would refuse the lower ones of a group that never knew them.
 */
final class TokenFloor {
    private final PendingOperations operations;

    private Optional<Owed> owed = Optional.empty();
    private boolean raising;

    /** @param group the one whose tokens are below the floor; empty if they are of several */
    private record Owed(String group, long floor) {}

    TokenFloor(PendingOperations operations) {
        this.operations = operations;
    }

    /** This member has left a group whose tokens are below this floor. */
    void left(String group, long floor) {
        owed = Optional.of(
                owed.map(before -> new Owed(before.group().equals(group) ? group : "", Math.max(before.floor(), floor)))
                        .orElse(new Owed(group, floor)));
    }

    /** Returns the floor, for a group that this member begins with it. */
    long take() {
        long floor = owed.map(Owed::floor).orElse(0L);
        owed = Optional.empty();
        return floor;
    }

    /** Whether this member must not use the registers yet.  */
    boolean isDueIn(Generation present) {
        return owed.isPresent() && !owed.get().group().equals(present.group());
    }

    /** Asks the leader to raise the tokens, if that is due. */
    void look(Generation present) {
        if (raising || !isDueIn(present)) {
            return;
        }
        Owed asked = owed.orElseThrow();
        raising = true;
        operations.begin(new Operation.Raise(asked.floor())).onSuccess(answer -> {
            raising = false;
            if (answer instanceof Answer.Applied) {
                owed = owed.filter(now -> !now.equals(asked));
            }
        });
    }
}
