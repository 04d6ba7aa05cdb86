package dev.carabiner.internal.lock.documents;

import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.protocol.LockDocument;
import java.util.Optional;

/**
 * One state of a lock. It is immutable and belongs to no reader, so many reads can share it, and
 * any thread can make their documents.
 *
 * @param owner the name of the member that owns the shard, if it is known
 * @param bytes the {@linkplain LockView#bytes size} of the view, counted once for all readers
 */
public record LockSnapshot(LockView view, Optional<String> owner, int shard, long bytes) {
    /** Returns the document for a reader. This takes time in proportion to the size. */
    public LockDocument document(Principal reader) {
        return LockDocuments.of(view, owner, shard, reader);
    }
}
