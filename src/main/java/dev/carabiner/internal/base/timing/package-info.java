/**
 * Timing that several packages share: how long to wait before the next attempt, how long for a
 * response, when a peer counts as gone, and how often a log may repeat itself.
 *
 * <p>May use {@code dev.carabiner}, the timers of {@code ports}, and futures of Vert.x.
 *
 * <p>Nothing here reads a clock: the caller passes the time and the timers.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.base.timing;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
