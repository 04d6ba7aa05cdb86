/**
 * The log of a process that runs a command.
 *
 * <p>May use {@code base.timing}, {@code base.log}, {@code settings}, {@code base.text},
 * {@code base.trace} and {@code cli.terminal}.
 *
 * <p>Entry class: {@link ProcessLog}.
 *
 * <p>Invariant: one event is one line of the log, possibly followed by an indented stack trace. The
 * formatters ({@link LogLine}, {@link JsonLine}) escape any text that could begin or hide a line.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.cli.log;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
