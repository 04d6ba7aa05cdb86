package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.LeaseRequest;

/**
 * Counts the heap that one member spends on waits, as their coordinator and as their owner. Only
 * new requests are refused for it: a wait that follows its shard to this member keeps its place.
 */
public final class WaitMemory {
    /** The heap size of a wait without its request, measured by {@code bench --load waits}. */
    private static final int OWNER_BYTES = 450;

    private static final int COORDINATOR_BYTES = 1_550;

    private final long limitBytes;

    // Owned by the coordination context.
    private long bytes;
    private long pendingBytes;

    public WaitMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    public boolean isFull() {
        return bytes >= limitBytes;
    }

    /** Reserves a sixteenth for local callers, so other members' waits cannot shut them out. */
    public boolean isFullForCallers() {
        return isFull() && pendingBytes >= limitBytes / 16;
    }

    /** Returns the reply to a request that finds the memory full. */
    public LockReply.Refused refusal() {
        return Refusals.tooMany("bytes of waits at one member, a quarter of its heap", limitBytes);
    }

    /** Counts a request that this member keeps as its coordinator. */
    public void addPending(LeaseRequest request) {
        countPending(COORDINATOR_BYTES + request.bytes());
    }

    public void removePending(LeaseRequest request) {
        countPending(-COORDINATOR_BYTES - request.bytes());
    }

    private void countPending(int more) {
        bytes += more;
        pendingBytes += more;
    }

    void addQueued(Waiter waiter) {
        bytes += OWNER_BYTES + waiter.request.bytes();
    }

    void removeQueued(Waiter waiter) {
        bytes -= OWNER_BYTES + waiter.request.bytes();
    }
}
