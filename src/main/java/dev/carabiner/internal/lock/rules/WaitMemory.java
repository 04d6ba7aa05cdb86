package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.LeaseRequest;

/**
 * Counts the heap that one member spends on waits, as their coordinator and as their owner. Only
 * new requests are refused for it: a wait that follows its shard to this member keeps its place.
 */
public final class WaitMemory {
    /** What a wait takes beside its request, as {@code bench --load waits} has measured it. */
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

    /** The waits of other members must not keep this one's callers from every lock, so these have a reserve. */
    public boolean isFullForCallers() {
        return isFull() && pendingBytes >= limitBytes / 16;
    }

    /** Returns the answer to a request that finds the memory full. */
    public LockReply.Refused refusal() {
        return Refusing.tooMany("bytes of waits at one member, a quarter of its heap", limitBytes);
    }

    /** The coordinator keeps a request from now on. */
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
