/**
 * Writes the files of a production cluster into an operator's folder, for the command {@code init}.
 *
 * <p>May use {@code tools.ca}, {@code protocol}, {@code config}, {@code settings}, {@code access}
 * and {@code base.text}.
 *
 * <p>Entry class: {@link ClusterFolder}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>All checks pass, and all certificates exist in memory, before the first file is written.
 *   <li>A file appears whole and with its final mode, so the next run completes an interrupted one.
 *   <li>Only a renewal or a new address replaces a key. Nothing replaces the CA, or an operator's edits.
 *   <li>No secret is printed, or put on a command line.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.cli.init;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
