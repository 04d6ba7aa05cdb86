/**
 * Measures this build beside the software that it is to replace, or with other settings, in the
 * same run. This package starts the processes, and tells them what to do and when.
 *
 * <p>May use {@code bench.driver}, {@code bench.member} and {@code bench.report}; and of the
 * product {@code ring}, {@code tools.ca}, the tokens of {@code access}, the limits of
 * {@code lock.rules}, the free ports and temporary folders of {@code tools.demo}, and the log and
 * terminal of {@code cli}. Entry class: {@link BenchMain}.
 *
 * <p>Invariants: all sides do the same work with the same code and JVM flags, in turns. This is not
 * a test: no figure makes it fail. A side or a load that fails takes no other with it. No process
 * outlives the bench. Locks are measured between processes, because in one process the members
 * share caches, compiled code and threads, which hides most of the cost.
 *
 * <p>Glossary: a <b>load</b> is a kind of work that the user can choose; a <b>yardstick</b> is
 * software that Carabiner is compared with, or Carabiner with other settings; a <b>peer</b> is a
 * yardstick that is not in this build; a <b>side</b> is Carabiner or a yardstick; in a
 * <b>round</b>, each side has one <b>time slot</b>; a <b>cycle</b> is an acquire with its release.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.bench;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
