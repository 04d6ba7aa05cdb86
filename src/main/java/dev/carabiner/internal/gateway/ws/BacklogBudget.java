package dev.carabiner.internal.gateway.ws;

import java.util.concurrent.atomic.AtomicLong;

/** Bounds the bytes in the backlogs of all sockets of a member. Thread-safe. */
public final class BacklogBudget {
    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();

    /** Returns a budget of a sixteenth of the heap. */
    public static BacklogBudget ofHeap() {
        return new BacklogBudget(Runtime.getRuntime().maxMemory() / 16);
    }

    BacklogBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    void add(long bytes) {
        usedBytes.addAndGet(bytes);
    }

    /** Each socket may pass the bound by one message, and thousands of large ones add up. */
    boolean isOverdrawn() {
        return usedBytes.get() >= 2 * limitBytes;
    }

    boolean isSpent() {
        return usedBytes.get() >= limitBytes;
    }
}
