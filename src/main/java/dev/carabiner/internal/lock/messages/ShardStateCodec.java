package dev.carabiner.internal.lock.messages;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.Holders;
import dev.carabiner.internal.lock.rules.InvocationId;
import dev.carabiner.internal.lock.rules.Ownership;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The form in which a register stores a shard. The first byte is the format. A member that does not
 * know the format refuses to touch the shard, because it would lose what it cannot read.
 */
public final class ShardStateCodec {
    private static final int BYTES_PER_LEASE = 128;

    private ShardStateCodec() {}

    /** Writes a shard in this format. */
    public static Buffer encode(ShardState state, int format) {
        state.verify();
        List<HeldLease> leases = new ArrayList<>();
        state.leases().values().forEach(leases::addAll);
        // Write each coordinator id only once: it takes as much space as the rest of a small lease.
        Map<String, Integer> coordinators = new LinkedHashMap<>();
        leases.forEach(lease -> lease.undoableBy()
                .forEach(invocation -> coordinators.putIfAbsent(invocation.coordinator(), coordinators.size())));
        return BinaryWriter.in(format, 64 + leases.size() * BYTES_PER_LEASE)
                .number(state.epoch())
                .optional(state.owner(), BinaryWriter::id)
                .item(state.commitId(), BinaryLocks::writeCommitId)
                .number(state.lastToken().value())
                .list(coordinators.keySet(), BinaryWriter::id)
                .list(leases, (out, lease) -> {
                    BinaryLocks.writeLease(out, lease);
                    out.list(
                            lease.undoableBy(),
                            (w, invocation) -> w.number(coordinators.getOrDefault(invocation.coordinator(), 0))
                                    .number(invocation.number()));
                })
                .list(state.remainingMillis().entrySet(), (out, left) -> {
                    BinaryLocks.writeKey(out, left.getKey());
                    out.number(left.getValue());
                })
                .toBuffer();
    }

    /**
     * Writes what one commit has changed, for appending to the previous state.
     *
     * @param changed the leases that are not the same as before
     */
    static Buffer encodeChange(ShardState next, Set<GrantId> changed) {
        next.verify(changed);
        BinaryWriter out = new BinaryWriter(64 + changed.size() * BYTES_PER_LEASE)
                .item(next.commitId(), BinaryLocks::writeCommitId)
                .number(next.lastToken().value());
        ShardChanges.write(out, next, changed);
        return out.toBuffer();
    }

    /** Returns the format in which a shard is written. */
    public static int formatOf(Buffer bytes) {
        return bytes.getUnsignedByte(0);
    }

    /**
     * Returns who owns a shard, without reading its leases.
     *
     * @throws IllegalArgumentException if the bytes do not begin as a shard of a known format
     */
    public static Optional<Ownership.OwnerEpoch> ownerEpochOf(Buffer bytes) {
        BinaryReader in = new BinaryReader(bytes);
        in.readFormat("shard");
        long epoch = in.number();
        return in.optional(BinaryReader::id).map(owner -> new Ownership.OwnerEpoch(owner, epoch));
    }

    private static InvocationId readInvocation(BinaryReader in, List<String> coordinators) {
        int coordinator = in.smallNumber();
        if (coordinator >= coordinators.size()) {
            throw new IllegalArgumentException(
                    "coordinator: " + coordinator + " (expected: below " + coordinators.size() + ")");
        }
        return new InvocationId(coordinators.get(coordinator), in.number());
    }

    /**
     * Reads a shard, and checks its invariants.
     *
     * @throws IllegalArgumentException if the bytes are not a shard of a known format
     */
    public static ShardState decode(Buffer bytes) {
        BinaryReader in = new BinaryReader(bytes);
        in.readFormat("shard");
        long epoch = in.number();
        Optional<String> owner = in.optional(BinaryReader::id);
        String commitId = BinaryLocks.readCommitId(in);
        FencingToken lastToken = new FencingToken(in.number());
        List<String> coordinators = in.list(BinaryReader::id);
        Map<LockName, List<HeldLease>> leases = new LinkedHashMap<>();
        for (HeldLease lease :
                in.list(r -> BinaryLocks.readLease(r, c -> c.list(d -> readInvocation(d, coordinators))))) {
            leases.computeIfAbsent(lease.key().lock(), lock -> new ArrayList<>(1))
                    .add(lease);
        }
        leases.replaceAll((lock, held) -> Holders.of(held));
        Map<LeaseKey, Long> remaining = new LinkedHashMap<>();
        for (Map.Entry<LeaseKey, Long> left : in.list(entry -> Map.entry(BinaryLocks.readKey(entry), entry.number()))) {
            remaining.put(left.getKey(), left.getValue());
        }
        while (!in.isAtEnd()) {
            commitId = BinaryLocks.readCommitId(in);
            lastToken = new FencingToken(in.number());
            ShardChanges.apply(in, leases);
        }
        in.end();
        try {
            ShardState state = new ShardState(epoch, owner, commitId, lastToken, leases, remaining);
            state.verify();
            return state;
        } catch (IllegalStateException invalid) {
            throw new IllegalArgumentException("shard: " + invalid.getMessage(), invalid);
        }
    }
}
