package dev.carabiner.internal.consensus.packets;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationCodec;
import io.microraft.model.log.LogEntry;
import io.vertx.core.buffer.Buffer;

/**
 * An entry of the log, and its own builder. An entry stays in memory until its generation ends,
 * though only a lagging follower needs it again, and the garbage collector copies it several times
 * meanwhile. So {@link #pack} shrinks it from nine objects to two.
 */
public final class RaftLogEntry implements LogEntry, LogEntry.LogEntryBuilder {
    private static final long serialVersionUID = 1L;
    private static final Operation NOTHING = new Operation.NoOp();

    /** Larger operations are not packed: the copy would cost more than the objects. */
    private static final int PACKED_BYTES_LIMIT = 4 << 10;

    private long index;
    private int term;

    /** The operation, or its bytes. MicroRaft requires Serializable, but never uses it. */
    private transient Object operation = NOTHING;

    /** Returns about how much memory the operation of an entry takes, without unpacking it. */
    public static int bytes(LogEntry entry) {
        return entry instanceof RaftLogEntry own && own.operation instanceof byte[] packed
                ? packed.length
                : OperationCodec.bytes((Operation) entry.getOperation());
    }

    /** Keeps the operation as bytes from now on. A batch is mostly bytes already. */
    public void pack() {
        if (operation instanceof Operation whole
                && !(whole.unwrapped() instanceof Operation.Batch)
                && OperationCodec.bytes(whole) <= PACKED_BYTES_LIMIT) {
            operation = new BinaryWriter(OperationCodec.bytes(whole))
                    .item(whole, OperationCodec::write)
                    .toArray();
        }
    }

    @Override
    public Object getOperation() {
        return operation instanceof byte[] packed
                ? OperationCodec.read(new BinaryReader(Buffer.buffer(packed)))
                : operation;
    }

    @Override
    public long getIndex() {
        return index;
    }

    @Override
    public int getTerm() {
        return term;
    }

    @Override
    public RaftLogEntry setIndex(long next) {
        index = next;
        return this;
    }

    @Override
    public RaftLogEntry setTerm(int next) {
        term = next;
        return this;
    }

    @Override
    public RaftLogEntry setOperation(Object next) {
        operation = next;
        return this;
    }

    @Override
    public RaftLogEntry build() {
        return this;
    }

    @Override
    public String toString() {
        return "entry " + index + " of term " + term;
    }
}
