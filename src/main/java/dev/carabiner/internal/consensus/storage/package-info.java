/**
 * The state that a member must remember: its generation, its seat, and the groups that it has left.
 *
 * <p>May use {@code ports}, {@code base.binary}, {@code consensus.journal},
 * {@code consensus.packets}, {@code consensus.state}, the log entries of MicroRaft, and buffers and
 * futures of Vert.x.
 *
 * <p>Entry classes: {@link GenerationTracker} and {@link SeatState} hold that state in memory. With
 * a data directory, {@link JournalStorage} writes it and {@link JournalContent} reads it.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.storage;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
