package dev.carabiner.internal.consensus.state;

import io.vertx.core.buffer.Buffer;
import java.util.Optional;

/** What became of an operation. */
public sealed interface Answer {
    /**
     * It was applied.
     *
     * @param at its place in the history
     * @param version of the register after it
     * @param value of the register, if it was read and had ever been written
     */
    record Applied(Version at, Version version, Optional<Buffer> value) implements Answer {}

    /** It was not applied, and will not be. The same operation may be sent again. */
    record Refused(Reason reason) implements Answer {}

    /** It may have been applied, or may still be. */
    record Unknown() implements Answer {}

    /** Why an operation was refused. */
    enum Reason {
        /** The member that was asked does not lead, or leads another generation. */
        NO_LEADER(1),
        /** The generation was sealed before. */
        SEALED(2),
        /** Too many operations are under way. */
        BUSY(3);

        private final int code;

        Reason(int code) {
            this.code = code;
        }

        /** Returns the number that stands for it in a message. */
        public int code() {
            return code;
        }
    }
}
