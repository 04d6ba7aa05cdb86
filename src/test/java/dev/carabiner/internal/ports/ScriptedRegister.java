package dev.carabiner.internal.ports;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.lock.messages.ShardStateCodec;
import dev.carabiner.internal.lock.rules.ShardState;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A register with one value in memory, and a script of faults, one for each call in order. After
 * the script every call works, in 1 ms.
 */
public final class ScriptedRegister implements Register {
    private final ManualTime time;
    private final Deque<Mishap> writes = new ArrayDeque<>();
    private final Deque<Mishap> reads = new ArrayDeque<>();
    private final List<Buffer> history = new ArrayList<>();
    private @Nullable Buffer value;
    private Runnable beforeWrite = () -> {};
    private int readCount;
    private Duration delay = Duration.ofMillis(1);
    private Optional<Buffer> replica = Optional.empty();
    private boolean begunAnew;

    public ScriptedRegister(ManualTime time) {
        this.time = time;
    }

    /** What happens to one call. */
    public enum Mishap {
        /** No fault. */
        NONE,
        /** Applied or read, but the caller gets a failure. */
        FAILS_AFTER,
        /** Not applied; the caller gets a failure. */
        FAILS_BEFORE,
        /** Applied, but the caller is told false. */
        LIES,
        /** Not applied; the caller gets no answer. */
        SILENT,
        /** Applied, but the caller gets no answer. */
        SILENT_AFTER,
        /** The caller gets a failure now; the write is tried two seconds later. */
        LATE
    }

    @CanIgnoreReturnValue
    public ScriptedRegister write(Mishap... mishaps) {
        writes.addAll(List.of(mishaps));
        return this;
    }

    @CanIgnoreReturnValue
    public ScriptedRegister reading(Mishap... mishaps) {
        reads.addAll(List.of(mishaps));
        return this;
    }

    /** Makes this a register of a group that an operator has begun anew. Its value stays. */
    public void beginAnew() {
        begunAnew = true;
    }

    @Override
    public boolean mayBeBegunAnew() {
        return begunAnew;
    }

    /** Sets an action that runs just before the next write is tried. */
    public void beforeNextWrite(Runnable action) {
        beforeWrite = action;
    }

    @Nullable
    public Buffer value() {
        return value;
    }

    public ShardState state() {
        Buffer now = value;
        if (now == null) {
            throw new AssertionError("nothing was ever written");
        }
        return ShardStateCodec.decode(now);
    }

    /** Every value that was ever applied. */
    public List<Buffer> history() {
        return history;
    }

    public int readCount() {
        return readCount;
    }

    /** Writes a value for another owner; this write always succeeds. */
    public void overwrite(ShardState state) {
        apply(ShardStateCodec.encode(state, Format.NEWEST));
    }

    /** Lets each call take so long from now on. */
    public void delay(Duration each) {
        delay = each;
    }

    /** Makes the present value the one that a leader knows without a read. */
    public void replicate() {
        replica = Optional.ofNullable(copy(value));
    }

    @Override
    public Optional<Buffer> peek() {
        return replica;
    }

    public void lose() {
        value = null;
    }

    private void apply(Buffer next) {
        value = next.copy();
        history.add(next.copy());
    }

    @Override
    public Future<@Nullable Buffer> read() {
        readCount++;
        Mishap mishap = Optional.ofNullable(reads.poll()).orElse(Mishap.NONE);
        Promise<@Nullable Buffer> promise = Promise.promise();
        soon(() -> {
            switch (mishap) {
                case NONE -> promise.complete(copy(value));
                case SILENT, SILENT_AFTER -> {}
                default -> promise.fail("the register does not answer");
            }
        });
        return promise.future();
    }

    @Override
    public Future<Boolean> compareAndSet(@Nullable Buffer expected, Buffer next) {
        Mishap mishap = Optional.ofNullable(writes.poll()).orElse(Mishap.NONE);
        Promise<Boolean> promise = Promise.promise();
        Runnable before = beforeWrite;
        beforeWrite = () -> {};
        Buffer was = copy(expected);
        Buffer then = next.copy();
        soon(() -> {
            before.run();
            switch (mishap) {
                case NONE -> promise.complete(set(was, then));
                case FAILS_AFTER -> {
                    boolean applied = set(was, then);
                    promise.fail("the register failed, applied: " + applied);
                }
                case FAILS_BEFORE -> promise.fail("the register failed");
                case LIES -> {
                    set(was, then);
                    promise.complete(false);
                }
                case SILENT -> {}
                case SILENT_AFTER -> {
                    set(was, then);
                }
                case LATE -> {
                    Timers.Timer _ = time.after(Duration.ofSeconds(2), () -> set(was, then));
                    promise.fail("the register failed");
                }
            }
        });
        return promise.future();
    }

    @Override
    public Future<Boolean> compareAndSetAsLeader(@Nullable Buffer expected, Buffer next) {
        return compareAndSet(expected, next);
    }

    private void soon(Runnable action) {
        var _ = time.after(delay, action);
    }

    @CanIgnoreReturnValue
    private boolean set(@Nullable Buffer expected, Buffer next) {
        Buffer now = value;
        boolean same = now == null ? expected == null : now.equals(expected);
        if (same) {
            apply(next);
        }
        return same;
    }

    private static @Nullable Buffer copy(@Nullable Buffer bytes) {
        return bytes == null ? null : bytes.copy();
    }
}
