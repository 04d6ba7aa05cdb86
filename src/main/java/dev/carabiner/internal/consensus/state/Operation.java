package dev.carabiner.internal.consensus.state;

import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.OptionalLong;

/** What an entry of the log does. Reads are entries too, so they see all writes before them. */
public sealed interface Operation {
    /** Writes a register if it still has the expected version. */
    record Write(String register, Version expected, Buffer next) implements Operation {}

    /** Writes more behind the value of a register, if it still has the expected version. */
    record Extend(String register, Version expected, Buffer more) implements Operation {}

    /**
     * Reads a register.
     *
     * @param known the answer leaves out the value if it still has this version
     */
    record Read(String register, Version known) implements Operation {
        public Read(String register) {
            this(register, Version.NONE);
        }
    }

    /**
     * The writes, or the reads, that one member has gathered. Each part stands or falls alone. The
     * answer has a byte for each: 1 if its register had the version that the part names, else 0. So a
     * read gets no value here, and the answer stays small.
     *
     * @param parts encoded, one behind the other; they are read only to be applied
     */
    record Turn(boolean onlyReads, Buffer parts) implements Operation {
        public List<Operation> decoded() {
            return OperationCodec.parts(parts);
        }

        /** Whether the register of a part had the version that the part names. */
        public static boolean held(Answer.Applied answer, int part) {
            return answer.value().orElseThrow().getByte(part) == 1;
        }

        @Override
        public boolean isRepeatable() {
            return onlyReads;
        }
    }

    /**
     * Changes a counter. Has its effect once, however often it is sent.
     *
     * @param expected writes {@code value} if the counter has this value; empty: adds {@code value}
     * @param member the life of the member that counts
     * @param number of the operation, among those of this member
     * @param open the lowest number of which the member may still ask for the result
     * @param sparse whether a counter at zero takes no room, and the limits of format 5 apply
     */
    record Count(
            String counter, OptionalLong expected, long value, String member, long number, long open, boolean sparse)
            implements Operation {
        /** A count of the formats before 5. */
        public Count(String counter, OptionalLong expected, long value, String member, long number, long open) {
            this(counter, expected, value, member, number, open, false);
        }
    }

    /** Forgets what was kept for a member that counted, because it has gone. */
    record Forget(String member) implements Operation {}

    /**
     * Ends the generation. The first seal that is applied counts.
     *
     * @param voters of the next generation; none: the group ends, and its members join another one
     * @param first the voter that should lead it
     */
    record Seal(List<String> voters, String first) implements Operation {
        public Seal {
            voters = List.copyOf(voters);
        }
    }

    /**
     * An operation that another voter has sent to the leader. That voter sees in its own log what
     * came of it.
     *
     * @param voter the place of the voter in its generation
     * @param call the number of the call, among those of the voter
     */
    record Requested(int voter, long call, Operation operation) implements Operation {}

    /** Lets all registers issue only tokens above a floor: see {@code TokenFloor}. */
    record Raise(long floor) implements Operation {}

    /** Does nothing. A leader begins its term with it. */
    record Begin() implements Operation {}

    /** Returns the operation without its sender. */
    default Operation plain() {
        return this instanceof Requested requested ? requested.operation() : this;
    }

    /** Whether the operation concerns the group alone, and tells no caller anything. */
    default boolean isInternal() {
        return this instanceof Seal || this instanceof Forget || this instanceof Raise;
    }

    /** Whether it does no harm to send the operation again when its outcome is not known. */
    default boolean isRepeatable() {
        return this instanceof Read || this instanceof Count;
    }
}
