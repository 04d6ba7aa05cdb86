/**
 * What the bench has measured, the aims that it is held against, and how both are printed.
 *
 * <p>May use no other package of Carabiner. Entry class: {@link Figures}.
 *
 * <p>Invariants: a figure is shown with its spread, or with the reason why it is missing. A ratio
 * divides figures of the same round.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.bench.report;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
