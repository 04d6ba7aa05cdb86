package dev.carabiner.internal.consensus.seat;

import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationCodec;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Tokens;
import dev.carabiner.internal.consensus.state.Version;
import io.microraft.statemachine.StateMachine;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The Raft state machine of one generation: applies committed entries to the registers, and refuses
 * all entries after the seal. If an entry throws, it applies nothing more, and the seat ends.
 * MicroRaft would log the exception and continue, so one voter would diverge.
 */
final class RegisterStateMachine implements StateMachine {
    private final Generation generation;
    private final Registers registers;
    private final LogLimits logLimits;
    private final Tokens tokens;
    private final Consumer<Event> listener;
    private final EntryListener entryListener;
    private Optional<Operation.Seal> seal = Optional.empty();
    private long sealIndex;
    private long lastApplied;
    private long appliedBytes;
    private Optional<Throwable> failure = Optional.empty();

    enum Event {
        FIRST_APPLIED,
        /** The log has reached its limit, so the leader should seal the generation. */
        LOG_FULL,
        SEALED,
        /** The registers may differ from those of the other voters. */
        FAILED
    }

    RegisterStateMachine(
            Generation generation,
            Registers start,
            LogLimits logLimits,
            Tokens tokens,
            Consumer<Event> listener,
            EntryListener entryListener) {
        this.generation = generation;
        this.registers = start.copy();
        this.logLimits = logLimits;
        this.tokens = tokens;
        this.listener = listener;
        this.entryListener = entryListener;
    }

    @FunctionalInterface
    interface EntryListener {
        void onApplied(Version at, Operation operation, OperationResult result);
    }

    @Override
    public OperationResult runOperation(long index, Object entry) {
        Operation operation = ((Operation) entry).unwrapped();
        Version at = new Version(generation.number(), index);
        if (failure.isPresent()) {
            return new OperationResult.Unknown();
        }
        try {
            OperationResult result = applyEntry(at, operation);
            entryListener.onApplied(at, (Operation) entry, result);
            return result;
        } catch (RuntimeException | Error thrown) { // Such as an OutOfMemoryError.
            fail(thrown);
            return new OperationResult.Unknown();
        }
    }

    private OperationResult applyEntry(Version at, Operation operation) {
        long index = at.index();
        lastApplied = index;
        appliedBytes += OperationCodec.bytes(operation);
        if (index == 1) {
            listener.accept(Event.FIRST_APPLIED);
        }
        if (seal.isPresent()) {
            return new OperationResult.Refused(OperationResult.Reason.SEALED);
        }
        if (operation instanceof Operation.Seal first) {
            applySeal(first);
        } else if (logLimits.isAtHardLimit(index, appliedBytes)) {
            applySeal(new Operation.Seal(generation.voters(), ""));
            return new OperationResult.Refused(OperationResult.Reason.SEALED);
        } else if (logLimits.isFull(index, appliedBytes)) {
            listener.accept(Event.LOG_FULL);
        }
        return apply(registers, at, operation);
    }

    private OperationResult apply(Registers target, Version at, Operation operation) {
        if (operation instanceof Operation.Raise raise) {
            target.raise(at, tokens, raise.floor(), false);
        }
        return target.apply(at, operation);
    }

    private void fail(Throwable cause) {
        failure = Optional.of(cause);
        listener.accept(Event.FAILED);
    }

    /** Returns the cause of {@link Event#FAILED}. Throws before that event. */
    Throwable failure() {
        return failure.orElseThrow();
    }

    private void applySeal(Operation.Seal last) {
        seal = Optional.of(last);
        sealIndex = lastApplied;
        listener.accept(Event.SEALED);
    }

    /** Whether it was sealed or has failed, and so applies no further entry. */
    boolean hasStopped() {
        return seal.isPresent() || failure.isPresent();
    }

    /** Returns the index of the entry that sealed the generation; 0 before that. */
    long sealIndex() {
        return sealIndex;
    }

    /** Returns the seal. Throws before {@link Event#SEALED}. */
    Operation.Seal seal() {
        return seal.orElseThrow();
    }

    Registers registers() {
        return registers;
    }

    /** Returns a copy of the registers with these entries applied, up to the first seal. */
    Registers withEntries(NavigableMap<Long, Operation> entries) {
        Registers all = registers.copy();
        for (Map.Entry<Long, Operation> entry : entries.entrySet()) {
            if (entry.getValue() instanceof Operation.Seal) {
                return all;
            }
            var _ = apply(
                    all,
                    new Version(generation.number(), entry.getKey()),
                    entry.getValue().unwrapped());
        }
        return all;
    }

    /** Returns the approximate size of the applied entries, in bytes. */
    long appliedBytes() {
        return appliedBytes;
    }

    long lastApplied() {
        return lastApplied;
    }

    @Override
    public Object getNewTermOperation() {
        return new Operation.NoOp();
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
        throw refuseSnapshot(index);
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
        throw refuseSnapshot(index);
    }

    private IllegalStateException refuseSnapshot(long index) {
        IllegalStateException refusal =
                new IllegalStateException("snapshot at " + index + " (expected: a seal before)");
        fail(refusal);
        return refusal;
    }
}
