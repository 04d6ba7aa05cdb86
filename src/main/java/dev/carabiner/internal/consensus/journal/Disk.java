package dev.carabiner.internal.consensus.journal;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;

/**
 * The directory of a member. A port. No method blocks, and each completes on the coordination
 * context. The caller begins an operation only when the one before has completed.
 */
public interface Disk {
    /** Creates an empty file, in place of any other of that name. Later appends go there. */
    Future<Void> create(String file);

    /**
     * Writes at the end of the file that was created last, and syncs its content. Until that has
     * succeeded, a loss of power may keep any part of these bytes. A reader may find zeros behind
     * the end.
     */
    Future<Void> append(Buffer bytes);

    /** Gives a file another name in one step, in place of any other file of that name. */
    Future<Void> rename(String from, String to);

    /** Syncs the names. Until that has succeeded, a loss of power may undo their changes. */
    Future<Void> syncDirectory();

    /** Deletes a file, if it exists. */
    Future<Void> delete(String file);
}
