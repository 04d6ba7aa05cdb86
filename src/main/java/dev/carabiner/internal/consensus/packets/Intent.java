package dev.carabiner.internal.consensus.packets;

/** Whether a member is available as a voter, as it announces to the others. */
public enum Intent {
    /** It stays, and may vote. */
    STAYS(0),
    /** It stays, but must not vote. */
    WATCHES(1),
    /** It is about to leave, and still uses the registers. Another member should get its seat. */
    LEAVES(2),
    /** It no longer needs the registers, and shuts down as soon as it has no seat. */
    GOES(3),
    /** It shuts down, but keeps its seat in its journal if a quorum stays. Since format 5. */
    STOPS(4);

    private final int code;

    Intent(int code) {
        this.code = code;
    }

    /** Whether the member no longer needs the registers. */
    public boolean isGoing() {
        return this == GOES || this == STOPS;
    }

    /** Returns its number on the wire. */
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
