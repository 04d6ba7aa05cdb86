package dev.carabiner.internal.base.binary;

/**
 * The format of what members write for each other: messages, the registers of shards, and the ring.
 * It is one number for all of them. The ring says which one is in use: the newest that all members
 * can read and write.
 *
 * <p>Each release knows its own format and the one of the release before, so that members can be
 * replaced one after the other. To change a format, increase {@link #NEWEST} and {@link #OLDEST},
 * write the new form only if the format in use allows it, and delete what no release in the
 * new range needs.
 *
 * <p>Journals hold registers and entries in the formats from 3 on, and every release opens them. So
 * the decoders of shards, of the ring and of entries stay for good, and a format only gains tags.
 *
 * <p>Packets of the consensus are there before the ring, which the consensus keeps. They are
 * written in the newest format that all connected members know.
 */
public final class Format {
    /** The newest format that this release reads and writes. */
    public static final int NEWEST = 7;
    /** The oldest one: that of the release before. */
    public static final int OLDEST = 6;
    /** The oldest one that a journal may hold. This number never changes. */
    public static final int OLDEST_STORED = 3;

    /** Packets of the consensus and keyed messages begin with this plus the number of their format. */
    static final int MARK = 0x80;

    private Format() {}

    /** Returns the formats from this one on, for messages about other formats. */
    public static String rangeFrom(int oldest) {
        return oldest + " to " + NEWEST;
    }
}
