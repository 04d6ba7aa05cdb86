package dev.carabiner.internal.consensus.calls;

import dev.carabiner.internal.consensus.state.Answer;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Tokens;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.ports.Ticker;
import java.util.Optional;

/**
 * Carries the tokens of a group that this member has left into the next one. Resources have seen
 * those tokens, and would refuse the lower ones of a group that never knew them.
 */
public final class TokenFloor {
    private final PendingOperations operations;
    private final Tokens tokens;
    private final Ticker ticker;

    private Optional<Owed> owed = Optional.empty();
    private boolean raising;

    /** @param group the one whose tokens are below the floor; empty if they are of several */
    private record Owed(String group, long floor) {}

    public TokenFloor(PendingOperations operations, Tokens tokens, Ticker ticker) {
        this.tokens = tokens;
        this.ticker = ticker;
        this.operations = operations;
    }

    /**
     * This member has left a group, of which it knew these registers.
     *
     * @param group empty if the floor is due in any group, also in the present one
     */
    public void left(String group, Registers known) {
        long floor = known.floorAbove(tokens, ticker.wallMillis());
        owed = Optional.of(
                owed.map(before -> new Owed(before.group().equals(group) ? group : "", Math.max(before.floor(), floor)))
                        .orElse(new Owed(group, floor)));
    }

    /**
     * Returns a copy of registers with the floor in it, for a group that this member begins with them.
     *
     * @param incomplete whether they may lack writes that were committed
     */
    public Registers raised(Registers registers, long wallMillis, boolean incomplete) {
        long floor = owed.map(Owed::floor).orElse(0L);
        owed = Optional.empty();
        Registers raised = registers.copy();
        raised.raise(Version.NONE, tokens, Math.max(floor, raised.floorAbove(tokens, wallMillis)), incomplete);
        return raised;
    }

    /** Whether this member must not use the registers yet.  */
    public boolean isDueIn(Generation present) {
        return owed.isPresent() && !owed.get().group().equals(present.group());
    }

    /** Asks the leader to raise the tokens, if that is due. */
    public void look(Generation present) {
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
