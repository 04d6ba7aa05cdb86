/**
 * Supervises a command that runs under a lease: starts it, relays signals to it, and ends it with
 * all that it has started before the lease ends.
 *
 * <p>May use {@code dev.carabiner}, {@code base.text} and {@code cli.terminal}.
 *
 * <p>Entry classes: {@link GuardedCommand}, and {@link Signals} for the signals of this process.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.cli.process;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
