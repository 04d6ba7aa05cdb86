/**
 * Demonstrates the use of a ring and of a lock, on three members in one process.
 *
 * <p>May use {@code dev.carabiner}, {@code config}, {@code ring} and Vert.x. Entry class:
 * {@link Demo}.
 *
 * <p>Invariants: the workers that count use only the gateways, as outside programs would.
 * The number that they increment has no protection of its own.
 *
 * <p>Glossary: a <b>scene</b> is one part of the demonstration; a <b>worker</b> adds one to the
 * counter; a <b>caller</b> is the client side of one gateway.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.tools.demo;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
