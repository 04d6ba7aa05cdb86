package dev.carabiner.internal.consensus.packets;

/** Whether a member is available as a voter, as it announces to the others. */
public enum VotingStatus {
    /** It stays, and may vote. */
    ELIGIBLE(0),
    /** It stays, but must not vote. */
    NON_VOTING(1),
    /** It is about to leave, and still uses the registers. Another member should get its seat. */
    PREPARING_TO_LEAVE(2),
    /** It no longer needs the registers, and shuts down as soon as it has no seat. */
    LEAVING(3),
    /** It shuts down, but keeps its seat in its journal if a quorum stays. */
    STOPPING(4);

    private final int code;

    VotingStatus(int code) {
        this.code = code;
    }

    /** Whether the member no longer needs the registers. */
    public boolean isShuttingDown() {
        return this == LEAVING || this == STOPPING;
    }

    /** Returns its number on the wire. */
    int code() {
        return code;
    }

    static VotingStatus of(int code) {
        for (VotingStatus status : values()) {
            if (status.code == code) {
                return status;
            }
        }
        throw new IllegalArgumentException("intent: " + code + " (expected: 0 to 4)");
    }
}
