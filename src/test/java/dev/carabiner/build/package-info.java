/**
 * Judges a whole test run. {@link RunRecorder} notes each failure and the time of each class, and
 * {@link RunReport} reads that at the end of {@code verify}.
 */
@NullMarked
package dev.carabiner.build;

import org.jspecify.annotations.NullMarked;
