package dev.carabiner.internal.ports;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One shared value, changed only by compare-and-set. A port: in production, Raft replicates it
 * ({@code VersionedRegister}), and a simulation keeps it in memory.
 *
 * <p>All calls complete on the caller's context, each at most once, and perhaps very late or never.
 * If {@link #compareAndSet} fails, its outcome is unknown: the write may have been applied, or may
 * still be.
 */
public interface Register {
    /**
     * Reads linearizably: the value reflects every write before the call. Null if there was none.
     */
    Future<@Nullable Buffer> read();

    /**
     * Returns the value that this member has applied, if it leads. Nothing has confirmed it, so it
     * serves only as the expected value of a compare-and-set, or as a hint.
     */
    default Optional<Buffer> peek() {
        return Optional.empty();
    }

    /**
     * Whether an operator has begun this register's group anew, however long ago, so that the register
     * may have lost commits then. Also true while this member knows no group.
     */
    default boolean mayBeBegunAnew() {
        return false;
    }

    /**
     * Writes {@code next} if the register still holds {@code expected} (null: it was
     * never written).
     *
     * @param expected exactly the bytes that were read
     * @param next must not change afterwards
     * @return true if the value was written, else false; a register that retries calls may also
     *     return false for a write that it did apply
     */
    Future<Boolean> compareAndSet(@Nullable Buffer expected, Buffer next);

    /**
     * As {@link #compareAndSet}, for a value that begins with the expected one. Only the rest is
     * sent, if the register can do that.
     *
     * @param next must not change afterwards
     */
    default Future<Boolean> extend(Buffer expected, Buffer next) {
        return compareAndSet(expected, next);
    }

    /**
     * As {@link #compareAndSet}, but fails unless this member is the Raft leader now. A former
     * leader that wakes from a pause must not act on its stale view.
     */
    Future<Boolean> compareAndSetAsLeader(@Nullable Buffer expected, Buffer next);
}
