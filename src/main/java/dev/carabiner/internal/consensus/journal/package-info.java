/**
 * The file in which a member keeps its part of the consensus. This package knows frames and syncs;
 * the records in the frames are those of its user.
 *
 * <p>May use {@code ports}, {@code base.binary}, {@code vertx}, and buffers and futures of Vert.x.
 *
 * <p>Entry classes: {@link Journal} writes the file through a {@link Disk}, and {@link JournalFile}
 * has its layout and reads it.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A frame is synced before the next one is written. So only the last frame can be torn, and a
 *       bad frame with a successor is damage.
 *   <li>A new file takes the place of the old one only when it is whole and synced.
 *   <li>After a failure, nothing more is written to that file, and no sync is repeated: the operating
 *       system may have dropped the data, and would report success.
 * </ul>
 *
 * <p>Glossary: a <b>record</b> is one change, a <b>frame</b> holds all records of one write, and the
 * <b>checkpoint</b> is the frames with which a file begins. A <b>position</b> counts records and
 * checkpoints since the process started.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.journal;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
