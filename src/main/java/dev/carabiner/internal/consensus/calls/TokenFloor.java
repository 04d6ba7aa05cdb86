package dev.carabiner.internal.consensus.calls;

import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Tokens;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.ports.Ticker;
import java.util.Optional;

/**
 * Keeps fencing tokens rising when this member moves to another group. Resources have seen the
 * tokens of the former group, and would refuse lower ones from the next.
 */
public final class TokenFloor {
    private final PendingOperations operations;
    private final Tokens tokens;
    private final Ticker ticker;

    private Optional<PendingFloor> pending = Optional.empty();
    private boolean raising;

    /** @param group the group that issued the tokens below the floor; empty if there are several */
    private record PendingFloor(String group, long floor) {}

    public TokenFloor(PendingOperations operations, Tokens tokens, Ticker ticker) {
        this.tokens = tokens;
        this.ticker = ticker;
        this.operations = operations;
    }

    /**
     * Records a floor above the tokens of a group that this member has left.
     *
     * @param group empty if the floor is due in any group, including the present one
     */
    public void onGroupLeft(String group, Registers known) {
        long floor = known.floorAbove(tokens, ticker.wallMillis());
        pending = Optional.of(pending.map(before ->
                        new PendingFloor(before.group().equals(group) ? group : "", Math.max(before.floor(), floor)))
                .orElse(new PendingFloor(group, floor)));
    }

    /**
     * Returns a copy of the registers with the floor applied, to start a new group with.
     *
     * @param incomplete whether they may lack writes that were committed
     */
    public Registers raised(Registers registers, long wallMillis, boolean incomplete) {
        long floor = pending.map(PendingFloor::floor).orElse(0L);
        pending = Optional.empty();
        Registers raised = registers.copy();
        raised.raise(Version.NONE, tokens, Math.max(floor, raised.floorAbove(tokens, wallMillis)), incomplete);
        return raised;
    }

    /** Returns a floor above the tokens of any history that has ended, and any pending one. */
    public long atClock() {
        long floor = new Registers().floorAbove(tokens, ticker.wallMillis());
        return Math.max(floor, pending.map(PendingFloor::floor).orElse(0L));
    }

    /** Whether this member must raise the floor before it uses the registers. */
    public boolean isDueIn(Generation present) {
        return pending.isPresent() && !pending.get().group().equals(present.group());
    }

    /** Sends the floor to the leader, if that is due. */
    public void raiseIfDue(Generation present) {
        if (raising || !isDueIn(present)) {
            return;
        }
        PendingFloor requested = pending.orElseThrow();
        raising = true;
        operations.begin(new Operation.Raise(requested.floor())).onSuccess(result -> {
            raising = false;
            if (result instanceof OperationResult.Applied) {
                pending = pending.filter(now -> !now.equals(requested));
            }
        });
    }
}
