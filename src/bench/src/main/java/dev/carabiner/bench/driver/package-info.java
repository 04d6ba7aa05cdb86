/**
 * What runs in every process of the bench, whichever software it measures: the line protocol, and
 * the callers.
 *
 * <p>May use no other package of Carabiner. The drivers in {@code src/bench/peers} are compiled with
 * these sources, so that all sides are measured by the same code. Entry class: {@link Orders}.
 *
 * <p>Invariant: all callers of a round share one event-loop context, as those in a verticle do.
 *
 * <p>Glossary: an <b>order</b> is what the bench tells a process; a <b>driver</b> performs orders
 * with one software; a <b>caller</b> begins its next operation when the last one is done, so n
 * callers keep n operations in flight.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.bench.driver;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
