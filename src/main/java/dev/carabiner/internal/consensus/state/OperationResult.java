package dev.carabiner.internal.consensus.state;

import io.vertx.core.buffer.Buffer;
import java.util.Optional;

/** The result of an {@link Operation}: applied, refused, or unknown. */
public sealed interface OperationResult {
    /**
     * The entry was committed and applied. A write may still have found another version.
     *
     * @param at the generation and log index of the entry
     * @param version of the register afterwards; equal to {@code at} if a write succeeded
     * @param value of the register, if a read found a version other than {@code known}; for a batch
     *     or a count, its encoded result
     */
    record Applied(Version at, Version version, Optional<Buffer> value) implements OperationResult {}

    /** The operation was not applied, and will not be. It is safe to retry. */
    record Refused(Reason reason) implements OperationResult {}

    /** The operation may have been applied, or may still be. */
    record Unknown() implements OperationResult {}

    /** Why an operation was refused. */
    enum Reason {
        /** The receiver is not the leader of that generation, or the generation does not serve. */
        NO_LEADER(1),
        /** The generation is sealed, or its seal is in flight. */
        SEALED(2),
        /** Too many operations are in flight. */
        BUSY(3);

        private final int code;

        Reason(int code) {
            this.code = code;
        }

        /** Returns its number on the wire. */
        public int code() {
            return code;
        }
    }
}
