package dev.carabiner.internal.mesh;

/** The kinds of messages between members, the most urgent first. Each has a queue of its own. */
public enum Traffic {
    /** Messages of the consensus, which sends them again if a full queue drops them. */
    CONSENSUS(16, 10_000, 16 << 20),
    /** Messages of the lock service. */
    LOCKS(17, 100_000, 64 << 20),
    /** Registers that a member hands to another one. */
    REGISTERS(19, 10_000, 512 << 20),
    /** Everything that is large or can wait, such as the messages of an application. */
    BULK(18, 100_000, 64 << 20);

    private final int kind;
    private final int maxMessages;
    private final int maxBytes;

    Traffic(int kind, int maxMessages, int maxBytes) {
        this.kind = kind;
        this.maxMessages = maxMessages;
        this.maxBytes = maxBytes;
    }

    /** Returns the kind of the frames that carry it. */
    int kind() {
        return kind;
    }

    /** Returns how many messages may wait for one peer. */
    int maxMessages() {
        return maxMessages;
    }

    /** Returns how many bytes may wait for one peer, and so how long one message may be. */
    int maxBytes() {
        return maxBytes;
    }
}
