package dev.carabiner.internal.consensus.journal;

/** Hears how the disk of a member does, on the coordination context. */
public interface JournalListener {
    /** Hears nothing. */
    JournalListener NONE = new JournalListener() {};

    /**
     * A frame is on the disk.
     *
     * @param nanos how long its write and its sync took
     * @param fileBytes the size of its file
     */
    default void synced(long nanos, long fileBytes) {}

    /** The member cannot keep its state, and does not vote until it has {@link #recovered}. */
    default void failed(Throwable cause) {}

    /** The member has written its whole state again. */
    default void recovered() {}
}
