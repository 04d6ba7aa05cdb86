package dev.carabiner.internal.consensus.state;

import io.vertx.core.buffer.Buffer;
import java.util.Map;
import java.util.Optional;

/**
 * Finds and raises the fencing tokens in registers, whose values the consensus cannot read. A port.
 * All voters must get the same results, so these depend on nothing but the arguments.
 */
public interface Tokens {
    /** The register with the last floor to which the others were raised, as a {@code long}. */
    String FLOOR = "floor";

    /** For registers without tokens. */
    Tokens NONE = new Tokens() {
        @Override
        public long floorAbove(Map<String, Buffer> registers, long wallMillis) {
            return 0;
        }

        @Override
        public Optional<Buffer> raise(String register, Buffer value, long floor, boolean incomplete) {
            return Optional.empty();
        }
    };

    /** Whether the values of this register issue tokens. */
    default boolean areIn(String register) {
        return false;
    }

    /**
     * Returns the format in which a value is written; 0 if it names none. A value is written in a
     * format only after the ring register has said that all members know it.
     */
    default int formatOf(String register, Buffer value) {
        return 0;
    }

    /** Returns a floor above all tokens that a group with about these values can have issued by now. */
    long floorAbove(Map<String, Buffer> registers, long wallMillis);

    /**
     * Returns a value that issues only tokens above the floor; empty if this one does so already.
     *
     * @param incomplete whether the value may lack writes that were committed
     */
    Optional<Buffer> raise(String register, Buffer value, long floor, boolean incomplete);

    /** Returns a value without its records of how far leases have run; empty if it is no shard. */
    default Optional<Buffer> withoutCheckpoints(String register, Buffer value) {
        return Optional.empty();
    }
}
