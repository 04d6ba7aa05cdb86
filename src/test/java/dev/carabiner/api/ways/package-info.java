/**
 * Holds every way in to one table of behavior. {@link Question} is the table, the tests ask its
 * questions, and each {@link Way} answers through a {@link Driver}.
 */
@NullMarked
package dev.carabiner.api.ways;

import org.jspecify.annotations.NullMarked;
