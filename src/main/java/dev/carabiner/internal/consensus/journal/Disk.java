package dev.carabiner.internal.consensus.journal;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;

/**
 * The data directory of a member. A port. No method blocks, and each completes on the coordination
 * context. The caller begins an operation only when the previous one has completed.
 */
public interface Disk {
    /** Creates an empty file, in place of any other of that name. Later appends go there. */
    Future<Void> create(String file);

    /**
     * Appends to the file that was created last, and syncs its content. Until that has succeeded, a
     * power loss may leave any part of these bytes. A reader may find zeros after the end.
     */
    Future<Void> append(Buffer bytes);

    /** Renames a file atomically, and replaces any other file of that name. */
    Future<Void> rename(String from, String to);

    /** Syncs the directory's entries. Until this succeeds, a power loss may undo their changes. */
    Future<Void> syncDirectory();

    /** Deletes a file, if it exists. */
    Future<Void> delete(String file);

    /**
     * Returns for how long the disk has been working on its present operation; zero if there is none.
     * The time that a completion waits for a busy coordination context does not count.
     */
    Duration busyFor();
}
