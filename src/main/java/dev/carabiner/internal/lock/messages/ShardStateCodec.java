package dev.carabiner.internal.lock.messages;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.lock.rules.FencingToken;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.InvocationId;
import dev.carabiner.internal.lock.rules.LeaseKey;
import dev.carabiner.internal.lock.rules.LockName;
import dev.carabiner.internal.lock.rules.ShardState;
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
    private static final int BYTES_A_LEASE = 128;

    private ShardStateCodec() {}

    /** Writes a shard in this format. */
    public static Buffer encode(ShardState state, int format) {
        state.verify();
        List<HeldLease> leases = new ArrayList<>();
        state.leases().values().forEach(leases::addAll);
        // Write each coordinator id only once: it takes as much space as the rest of a small lease.
        Map<String, Integer> coordinators = new LinkedHashMap<>();
        leases.forEach(lease -> lease.grantedTo()
                .forEach(invocation -> coordinators.putIfAbsent(invocation.coordinator(), coordinators.size())));
        return BinaryWriter.in(format, 64 + leases.size() * BYTES_A_LEASE)
                .number(state.epoch())
                .optional(state.owner(), BinaryWriter::id)
                .item(state.commitId(), BinaryLocks::writeCommitId)
                .number(state.lastToken().value())
                .list(coordinators.keySet(), BinaryWriter::id)
                .list(leases, (out, lease) -> {
                    BinaryLocks.writeLease(out, lease);
                    out.list(lease.grantedTo(), (w, invocation) -> w.number(
                                    coordinators.getOrDefault(invocation.coordinator(), 0))
                            .number(invocation.number()));
                })
                .list(state.remainingMillis().entrySet(), (out, left) -> {
                    BinaryLocks.writeKey(out, left.getKey());
                    out.number(left.getValue());
                })
                .toBuffer();
    }

    /**
     * Writes what one commit has changed, to stand behind the state before.
     *
     * @param locks those whose leases are not the same as before
     */
    static Buffer encodeChange(ShardState next, Set<LockName> locks, int format) {
        next.verify(locks);
        return BinaryWriter.within(format, 64 + locks.size() * BYTES_A_LEASE)
                .item(next.commitId(), BinaryLocks::writeCommitId)
                .number(next.lastToken().value())
                .list(locks, (out, lock) -> out.text(lock.value())
                        .list(next.leases().getOrDefault(lock, List.of()), (to, lease) -> {
                            BinaryLocks.writeLease(to, lease);
                            to.list(lease.grantedTo(), BinaryLocks::writeInvocation);
                        }))
                .toBuffer();
    }

    /** Returns the format in which a shard is written. */
    public static int formatOf(Buffer bytes) {
        return bytes.getUnsignedByte(0);
    }

    private static Map.Entry<LockName, List<HeldLease>> readLock(BinaryReader in) {
        LockName lock = new LockName(in.text());
        return Map.entry(lock, in.list(r -> BinaryLocks.readLease(r, told -> told.list(BinaryLocks::readInvocation))));
    }

    private static void replace(Map<LockName, List<HeldLease>> leases, LockName lock, List<HeldLease> held) {
        if (held.isEmpty()) {
            leases.remove(lock);
        } else {
            leases.put(lock, held);
        }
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
        Map<LeaseKey, Long> remaining = new LinkedHashMap<>();
        for (Map.Entry<LeaseKey, Long> left : in.list(entry -> Map.entry(BinaryLocks.readKey(entry), entry.number()))) {
            remaining.put(left.getKey(), left.getValue());
        }
        while (!in.isAtEnd()) {
            commitId = BinaryLocks.readCommitId(in);
            lastToken = new FencingToken(in.number());
            in.list(ShardStateCodec::readLock).forEach(lock -> replace(leases, lock.getKey(), lock.getValue()));
        }
        in.end();
        try {
            ShardState state = new ShardState(epoch, owner, commitId, lastToken, leases, remaining);
            state.verify();
            return state;
        } catch (IllegalStateException unsound) {
            throw new IllegalArgumentException("shard: " + unsound.getMessage(), unsound);
        }
    }
}
