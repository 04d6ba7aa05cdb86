/**
 * What a command sees of its process: standard streams, environment and exit status.
 *
 * <p>May use {@code base.log}, {@code base.text}.
 *
 * <p>Entry class: {@link Terminal}.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.cli.terminal;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
