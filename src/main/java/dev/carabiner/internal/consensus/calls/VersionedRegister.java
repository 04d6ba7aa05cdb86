package dev.carabiner.internal.consensus.calls;

import dev.carabiner.internal.base.binary.GrowingBytes;
import dev.carabiner.internal.consensus.state.Answer;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Tokens;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.ports.Register;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A register whose users name the expected value, while the group compares versions. It remembers
 * the version of the value that it saw last. Where another one is expected, it reads first. A value
 * that this register has seen, was given to extend, or finds in this voter's own copy, is not sent again.
 *
 * <p>A {@link Operation.Raise} reaches only the registers that exist. One that is created later may
 * be below the floor, and its creator may die at once. So a member reads the floor before it first
 * replaces a value with tokens. If the value is too low, the member raises it, and the caller's
 * write fails. The value exists by then, so a later {@code Raise} reaches it.
 */
public final class VersionedRegister implements Register {
    /** From this size on, a read rather waits for a write than have its value sent back. */
    private static final int LARGE_BYTES = 32 << 10;

    private final String name;
    private final PendingOperations operations;
    private final Turns turns;
    private final Function<Operation, Future<Answer>> asLeader;
    private final Tokens tokens;
    private final Supplier<Optional<Registers>> replica;

    private Optional<Seen> seen = Optional.empty();
    private Future<?> largeWrite = Future.succeededFuture();

    /** @param aboveFloor whether the value is known to issue only tokens above the floor */
    private record Seen(Version version, @Nullable Buffer value, boolean aboveFloor) {}

    /**
     * Creates a register.
     *
     * @param asLeader carries out an operation only if this member leads
     * @param replica returns what this member has applied, if it votes
     */
    public VersionedRegister(
            String name,
            PendingOperations operations,
            Turns turns,
            Function<Operation, Future<Answer>> asLeader,
            Tokens tokens,
            Supplier<Optional<Registers>> replica) {
        this.replica = replica;
        this.tokens = tokens;
        this.asLeader = asLeader;
        this.name = name;
        this.operations = operations;
        this.turns = turns;
    }

    @Override
    public Future<@Nullable Buffer> read() {
        return (largeWrite.isComplete() ? look() : largeWrite.transform(ended -> look())).map(Seen::value);
    }

    /** Returns the newest value that is at hand. Only the leader can tell whether it still stands. */
    private Optional<Seen> newestKnown() {
        Version known = seen.map(Seen::version).orElse(Version.NONE);
        return replica.get()
                .map(own -> (Answer.Applied) own.apply(Version.NONE, new Operation.Read(name, known)))
                .filter(copy -> copy.version().compareTo(known) > 0)
                .map(copy -> new Seen(copy.version(), copy.value().orElse(null), false))
                .or(() -> seen);
    }

    private Future<Seen> look() {
        Optional<Seen> before = newestKnown();
        Version known = before.map(Seen::version).orElse(Version.NONE);
        return send(new Operation.Read(name, known)).compose(answer -> {
            if (answer instanceof Answer.Applied applied) {
                Seen now = before.filter(last -> last.version().equals(applied.version()))
                        .orElseGet(() ->
                                new Seen(applied.version(), applied.value().orElse(null), false));
                seen = Optional.of(now);
                return Future.succeededFuture(now);
            }
            return Future.failedFuture(unavailable(answer));
        });
    }

    @Override
    public Future<Boolean> compareAndSet(@Nullable Buffer expected, Buffer next) {
        // No copy: the caller will expect this very object, and comparing another one reads all of it.
        return change(expected, next, version -> send(new Operation.Write(name, version, next)));
    }

    @Override
    public Future<Boolean> compareAndSetAsLeader(@Nullable Buffer expected, Buffer next) {
        return change(expected, next, version -> asLeader.apply(new Operation.Write(name, version, next)));
    }

    @Override
    public Future<Boolean> extend(Buffer expected, Buffer next) {
        return change(
                expected,
                next,
                version -> send(new Operation.Extend(name, version, GrowingBytes.added(expected, next))));
    }

    /** Sends an operation in a turn, if the last value shows that all members know those. */
    private Future<Answer> send(Operation operation) {
        Buffer last = seen.isPresent() ? seen.get().value() : null;
        return last != null && tokens.formatOf(name, last) >= Turns.FIRST_FORMAT
                ? turns.begin(operation)
                : operations.begin(operation);
    }

    private Future<Boolean> change(
            @Nullable Buffer expected, Buffer next, Function<Version, Future<Answer>> operation) {
        return seen.filter(known -> Objects.equals(known.value(), expected))
                .map(known -> replace(known, next, operation)
                        // The same value may have been written again, under another version.
                        .compose(written ->
                                written ? Future.succeededFuture(true) : lookAndChange(expected, next, operation)))
                .orElseGet(() -> lookAndChange(expected, next, operation));
    }

    private Future<Boolean> lookAndChange(
            @Nullable Buffer expected, Buffer next, Function<Version, Future<Answer>> operation) {
        return look().compose(now ->
                Objects.equals(now.value(), expected) ? replace(now, next, operation) : Future.succeededFuture(false));
    }

    private Future<Boolean> replace(Seen known, Buffer next, Function<Version, Future<Answer>> operation) {
        Buffer value = known.value();
        if (value == null || known.aboveFloor() || !tokens.areIn(name)) {
            return write(operation.apply(known.version()), next, value != null);
        }
        return floor().compose(floor -> floor.flatMap(least -> tokens.raise(name, value, least, false))
                .map(raised -> write(operations.begin(new Operation.Write(name, known.version(), raised)), raised, true)
                        .map(false))
                .orElseGet(() -> write(operation.apply(known.version()), next, true)));
    }

    private Future<Optional<Long>> floor() {
        return operations
                .begin(new Operation.Read(Tokens.FLOOR))
                .compose(answer -> answer instanceof Answer.Applied applied
                        ? Future.succeededFuture(applied.value().map(floor -> floor.getLong(0)))
                        : Future.failedFuture(unavailable(answer)));
    }

    private Future<Boolean> write(Future<Answer> sent, Buffer next, boolean aboveFloor) {
        Future<Boolean> outcome = sent.compose(answer -> {
            if (!(answer instanceof Answer.Applied applied)) {
                seen = Optional.empty();
                return Future.failedFuture(unavailable(answer));
            }
            boolean written = applied.version().equals(applied.at());
            seen = written ? Optional.of(new Seen(applied.at(), next, aboveFloor)) : Optional.empty();
            return Future.succeededFuture(written);
        });
        if (next.length() >= LARGE_BYTES) {
            largeWrite = outcome;
        }
        return outcome;
    }

    private IllegalStateException unavailable(Answer answer) {
        return new IllegalStateException("register " + name
                + (answer instanceof Answer.Unknown
                        ? ": no response (expected: a response from a quorum)"
                        : ": no leader (expected: a leader elected by a quorum)"));
    }
}
