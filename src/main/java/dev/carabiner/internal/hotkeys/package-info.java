/**
 * Finds the keys and locks that a member receives the most requests for. It counts them in little
 * memory, and soon forgets them.
 *
 * <p>May use {@code values}, {@code lock.rules}, {@code ports}, and JSON of Vert.x.
 *
 * <p>{@link HotKeys} counts, {@link RecentKeys} reduces old counts, {@link HotLocks} counts the
 * commands for locks, and {@link HotDocuments} formats the result as JSON.
 *
 * <p>Invariants: counting a key takes some tens of nanoseconds and allocates nothing. Each count
 * belongs to one thread.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.hotkeys;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
