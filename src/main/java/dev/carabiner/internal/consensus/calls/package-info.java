/**
 * A member's own operations on registers and counters, from the call to the outcome.
 *
 * <p>May use {@code ports}, {@code base.binary}, {@code consensus.state}, and buffers and futures
 * of Vert.x.
 *
 * <p>Entry classes: {@link VersionedRegister} and {@link CounterSession} create operations, and
 * {@link PendingOperations} tracks them until they end. {@link OperationBatcher} puts the writes of many
 * registers into one entry. Each has its own result, so one lost shard fails no other.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.calls;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
