/**
 * Maps records and sealed interfaces to JSON values and back, from their declared types alone.
 *
 * <p>May use {@code dev.carabiner}, {@code protocol} and the JSON of Vert.x.
 *
 * <p>Entry class: {@link JsonMapping}. Jackson's databind does not serve: it reads a number as a time,
 * drops the duplicates of a set, and writes nulls. The guards against that, the check of types and
 * the translation of errors take as much code as this package.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The field {@code type} is only a key in a table. No class is loaded by a name from JSON.
 *   <li>Values are nested at most 64 levels deep, in both directions.
 *   <li>An unknown field is refused in a message, and ignored in a reply. A missing one is an empty
 *       {@code Optional}.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.mapping;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
