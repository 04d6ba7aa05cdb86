package dev.carabiner.internal.consensus.packets;

/** What a member has in mind, as it tells the others. */
public enum Intent {
    /** It stays, and may vote. */
    STAYS(0),
    /** It stays, and never votes. */
    WATCHES(1),
    /**
     * It is about to leave, and still uses the registers. Another member should vote in its place.
     */
    LEAVES(2),
    /** It needs the registers no more, and goes as soon as it has no seat. */
    GOES(3),
    /** The same, but it keeps its seat in its data directory if a quorum stays. From format 5 on. */
    STOPS(4);

    private final int code;

    Intent(int code) {
        this.code = code;
    }

    /** Whether the member needs the registers no more. */
    public boolean isGoing() {
        return this == GOES || this == STOPS;
    }

    /** Returns the number that stands for it in a message. */
    int code() {
        return code;
    }

    static Intent of(int code) {
        for (Intent intent : values()) {
            if (intent.code == code) {
                return intent;
            }
        }
        throw new IllegalArgumentException("intent: " + code + " (expected: 0 to 4)");
    }
}
