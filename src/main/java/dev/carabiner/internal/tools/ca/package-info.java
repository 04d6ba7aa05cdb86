/**
 * Issues certificates with the JDK's {@code keytool}, for the command {@code init} and the benchmarks.
 *
 * <p>May use {@code settings} and {@code base.text}.
 *
 * <p>Entry class: {@link Authority}.
 *
 * <p>Invariant: no secret is printed, or put on a command line.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.tools.ca;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
