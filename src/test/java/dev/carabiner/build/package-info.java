/**
 * What holds for a whole test run: its {@link Seeds}, the {@link Programs} that it needs, and its
 * {@link Watchdog}. {@link RunRecorder} notes failures, skips and the time of each class, and
 * {@link RunReport} reads that at the end of {@code verify}.
 */
@NullMarked
package dev.carabiner.build;

import org.jspecify.annotations.NullMarked;
