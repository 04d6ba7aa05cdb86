/**
 * The write-ahead log in which a durable member stores its Raft state. This package handles frames
 * and syncs; {@code consensus.storage} defines the records in the frames.
 *
 * <p>May use {@code ports}, {@code base.binary}, {@code vertx}, and buffers and futures of Vert.x.
 *
 * <p>Entry classes: {@link Journal} writes the file through a {@link Disk}, and {@link JournalFile}
 * defines its layout and reads it.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A frame is synced before the next one is written. So only the last frame can be torn, and a
 *       bad frame with a successor is damage.
 *   <li>A new file replaces the old one only when it is complete and synced.
 *   <li>After a failure, nothing more is written to that file, and no sync is retried: the
 *       operating system may have dropped the data, and would report success.
 * </ul>
 *
 * <p>Glossary: a <b>record</b> is one change, and a <b>frame</b> holds all records of one write. A
 * <b>position</b> counts records and checkpoints since the process started. The page Glossary
 * defines the other terms.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.journal;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
