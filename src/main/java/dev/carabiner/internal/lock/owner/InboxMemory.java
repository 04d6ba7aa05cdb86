package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.values.LeaseKey;

/** Counts the bytes of the commands that wait in all lanes of a member. */
final class InboxMemory {
    private static final long LOWER_LIMIT = 16 << 20;
    private static final long UPPER_LIMIT = 128 << 20;

    /** The approximate heap size of a command without its texts. */
    private static final int COMMAND_BYTES = 250;

    final long limitBytes;

    // Owned by the coordination context.
    long bytes;

    /** @param waitBytes the limit on waits, whose reclaims fill the inboxes in an outage */
    InboxMemory(long waitBytes) {
        this.limitBytes = Math.min(UPPER_LIMIT, Math.max(LOWER_LIMIT, waitBytes / 4));
    }

    /** The last quarter is reserved for renewals and releases. */
    boolean hasRoomFor(LockCommand command) {
        return bytes < (command instanceof LockCommand.RenewalOrRelease ? limitBytes : limitBytes / 4 * 3);
    }

    static int bytesOf(LockCommand command) {
        int bytes = COMMAND_BYTES;
        if (command instanceof LockCommand.Acquire acquire) {
            bytes += acquire.request().bytes();
        } else if (command instanceof LockCommand.RenewalOrRelease renewalOrRelease) {
            for (LeaseKey key : renewalOrRelease.leases()) {
                bytes += COMMAND_BYTES + key.lock().value().length();
            }
        } else if (command instanceof LockCommand.Reclaim reclaim) {
            for (LockCommand.Wait wait : reclaim.waits()) {
                bytes += COMMAND_BYTES + wait.request().bytes();
            }
        } else if (command instanceof LockCommand.Break broken) {
            bytes += 3 * Long.BYTES * broken.tokens().size();
        }
        return bytes;
    }
}
