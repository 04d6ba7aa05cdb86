package dev.carabiner.internal.consensus.state;

import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The command in a Raft log entry. Reads are entries too, so they see all earlier writes. */
public sealed interface Operation {
    /** Writes a register if it still has the expected version. */
    record Write(String register, Version expected, Buffer next) implements Operation {}

    /** Appends bytes to the value of a register, if it still has the expected version. */
    record Extend(String register, Version expected, Buffer more) implements Operation {}

    /**
     * Reads a register.
     *
     * @param known the result omits the value if the register still has this version
     */
    record Read(String register, Version known) implements Operation {
        public Read(String register) {
            this(register, Version.NONE);
        }
    }

    /**
     * The writes, or the reads, of one member in one log entry. Each part succeeds or fails alone.
     * The result has a byte for each: 1 if its register had the version that the part names, else
     * 0. A read gets no value here, so the result stays small.
     *
     * @param parts encoded in sequence; they are decoded only to be applied
     */
    record Batch(boolean onlyReads, Buffer parts) implements Operation {
        public List<Operation> decoded() {
            return OperationCodec.parts(parts);
        }

        /** Whether the register of a part had the version that the part names. */
        public static boolean matched(OperationResult.Applied result, int part) {
            return result.value().orElseThrow().getByte(part) == 1;
        }
    }

    /**
     * Changes a counter. Takes effect once, however often it is retried.
     *
     * @param expected writes {@code value} if the counter has this value; empty: adds {@code value}
     * @param member the id of the requesting member
     * @param number of the operation, among those of this member
     * @param lowestOpen the lowest number that the member may still retry; it acknowledges all below
     * @param sparse whether a counter at zero takes no room. False only in entries stored before format 5
     */
    record Count(
            String counter,
            OptionalLong expected,
            long value,
            String member,
            long number,
            long lowestOpen,
            boolean sparse)
            implements Operation {}

    /** Drops the counter results that were kept for a member, because it leaves or has gone. */
    record Forget(String member) implements Operation {}

    /**
     * Ends the generation. Only the first seal that is applied takes effect.
     *
     * @param voters of the next generation; none: the group ends, and its members join another one
     * @param preferredLeader the preferred leader of the next generation; empty if there is none
     * @param absent replaces {@link GroupRegisters#absentVoters}, if present
     * @param timeline that begins with the next generation, if one does
     */
    record Seal(List<String> voters, String preferredLeader, Optional<List<String>> absent, Optional<Timeline> timeline)
            implements Operation {
        public Seal {
            voters = List.copyOf(voters);
            absent = absent.map(List::copyOf);
        }

        /** A seal that keeps the absent voters and the timeline. */
        public Seal(List<String> voters, String preferredLeader) {
            this(voters, preferredLeader, Optional.empty(), Optional.empty());
        }
    }

    /**
     * An operation that a follower has forwarded to the leader. The follower learns the result when
     * it applies the entry itself.
     *
     * @param voter the index of the follower in {@link Generation#voters}
     * @param call the number of the call, among those of the follower
     */
    record Requested(int voter, long call, Operation operation) implements Operation {}

    /** Makes all registers issue only fencing tokens above a floor: see {@code TokenFloor}. */
    record Raise(long floor) implements Operation {}

    /** The no-op entry with which a leader begins its term (Raft, section 8). */
    record NoOp() implements Operation {}

    /** Returns the operation without its {@link Requested} wrapper. */
    default Operation unwrapped() {
        return this instanceof Requested requested ? requested.operation() : this;
    }

    /** Whether the operation concerns only the group, so that a parked generation accepts it. */
    default boolean isInternal() {
        return this instanceof Seal || this instanceof Forget || this instanceof Raise;
    }

    /** Whether the operation is safe to retry when its result is unknown. */
    default boolean isRetryable() {
        return onlyReads() || this instanceof Count;
    }

    default boolean onlyReads() {
        return this instanceof Read;
    }
}
