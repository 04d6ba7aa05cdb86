/**
 * Measures the ring beside those in common use today, in one run on one machine, so that the ratios
 * are reliable. Entry class: {@link RingReport}, which prints tables in Markdown.
 *
 * <p>Glossary: a <b>rival</b> is another way to find the owner of a key.
 */
@CheckReturnValue
package dev.carabiner.bench.ring;

import com.google.errorprone.annotations.CheckReturnValue;
