package dev.carabiner.internal.consensus.journal;

/** Receives the syncs and failures of a member's disk, on the coordination context. */
public interface JournalListener {
    JournalListener NONE = new JournalListener() {};

    /**
     * A frame is on the disk.
     *
     * @param nanos how long its write and its sync took
     * @param fileBytes the size of its file
     */
    default void synced(long nanos, long fileBytes) {}

    /** The member cannot store its state, and does not vote until it has {@link #recovered}. */
    default void failed(Throwable cause) {}

    /** The member has written its whole state again. */
    default void recovered() {}
}
