package dev.carabiner.internal.lock.messages;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.values.FencingToken;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads and raises the last token of a stored shard without building its leases. After a restart,
 * every voter does that for all shards before any lock is granted.
 */
public final class StoredTokens {
    /** Format 3 rewrites a raised shard as a whole, and all voters must produce the same bytes. */
    private static final int APPENDING_FORMAT = 4;

    private StoredTokens() {}

    /**
     * Returns the last token of what {@link ShardStateCodec} wrote.
     *
     * @throws IllegalArgumentException if the bytes do not have the form of a shard
     */
    public static FencingToken last(Buffer shard) {
        BinaryReader in = new BinaryReader(shard);
        in.readFormat("shard");
        BinaryLocks.skipNumbers(in, 1);
        Optional<String> unusedOwner = in.optional(BinaryReader::id);
        FencingToken last = readCommit(in);
        List<String> unusedCoordinators = in.list(BinaryReader::id);
        in.skipList(lease -> {
            BinaryLocks.skipLease(lease);
            lease.skipList(invocation -> BinaryLocks.skipNumbers(invocation, 2));
        });
        in.skipList(remaining -> {
            BinaryLocks.skipKey(remaining);
            BinaryLocks.skipNumbers(remaining, 1);
        });
        while (!in.isAtEnd()) {
            last = readCommit(in);
            ShardChanges.skip(in);
        }
        return last;
    }

    private static FencingToken readCommit(BinaryReader in) {
        var _ = BinaryLocks.readCommitId(in);
        return BinaryLocks.readToken(in);
    }

    /**
     * Returns the bytes of {@link ShardState#raisedTo}; empty if the shard is not below the base.
     *
     * @throws IllegalArgumentException if the bytes are not a shard
     */
    public static Optional<Buffer> raised(Buffer shard, FencingToken base, boolean incomplete) {
        FencingToken last = last(shard);
        if (last.compareTo(base) >= 0) {
            return Optional.empty();
        }
        int format = ShardStateCodec.formatOf(shard);
        if (incomplete || format < APPENDING_FORMAT) {
            return Optional.of(
                    ShardStateCodec.encode(ShardStateCodec.decode(shard).raisedTo(base, incomplete), format));
        }
        // A change without leases holds only its commit id and the last token.
        ShardState raised = new ShardState(1, Optional.empty(), "", last, Map.of(), Map.of()).raisedTo(base, false);
        return Optional.of(shard.copy().appendBuffer(ShardStateCodec.encodeChange(raised, Set.of())));
    }
}
