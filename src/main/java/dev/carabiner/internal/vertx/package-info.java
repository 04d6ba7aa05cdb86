/**
 * Implements the ports of {@code ports} on a real Vert.x (clocks, timers), brings answers
 * from one of its contexts to another, and measures how late its event loops run. No other package
 * uses the internal interface of Vert.x, which a new version may change without notice.
 *
 * <p>May use {@code dev.carabiner}, {@code ports}, {@code ring} and Vert.x.
 *
 * <p>Invariants: no call blocks, and only {@link HostNames} borrows a worker. {@link CallerPromise}
 * answers every caller, even if its context or the one that works has ended.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.vertx;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
