package dev.carabiner.internal.lock.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockValues;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.buffer.Buffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** Tests that a state written by its changes reads back the same as one written whole. */
final class StoredShardTest {
    private static ShardState owned(LockValues values) {
        ShardState state = values.shard();
        while (state.owner().isEmpty()) {
            state = values.shard();
        }
        return state;
    }

    /** Takes some locks from another state, and notes all leases that differ now. */
    private static ShardState mixed(ShardState state, ShardState other, LockValues values, Set<GrantId> changed) {
        Map<LockName, List<HeldLease>> leases = new TreeMap<>(state.leases());
        Set<LockName> all = new HashSet<>(leases.keySet());
        all.addAll(other.leases().keySet());
        for (LockName lock : all) {
            List<HeldLease> next = other.leases().get(lock);
            if (values.random().nextBoolean() && !(next == null && !leases.containsKey(lock))) {
                leases.getOrDefault(lock, List.of()).forEach(lease -> changed.add(lease.id()));
                other.leases().getOrDefault(lock, List.of()).forEach(lease -> changed.add(lease.id()));
                if (next == null) {
                    leases.remove(lock);
                } else {
                    leases.put(lock, next);
                }
            }
        }
        return new ShardState(
                state.epoch(),
                state.owner(),
                other.commitId(),
                state.lastToken().compareTo(other.lastToken()) > 0 ? state.lastToken() : other.lastToken(),
                leases,
                Map.of());
    }

    @Property(tries = 300)
    void extendedTo_manyChanges_readsBackAsTheLastState(@ForAll long seed) {
        LockValues values = new LockValues(seed);
        ShardState state = owned(values);
        StoredShard stored = StoredShard.snapshot(state);
        for (int i = 0; i < 20; i++) {
            Set<GrantId> changed = new HashSet<>();
            ShardState next = mixed(state, owned(values), values, changed);
            stored = stored.extendedTo(next, changed).orElseGet(() -> StoredShard.snapshot(next));
            state = next;
            assertThat(stored.state()).isEqualTo(state);
            assertThat(StoredShard.read(stored.bytes()).state()).isEqualTo(state);
            assertThat(StoredTokens.last(stored.bytes())).isEqualTo(state.lastToken());
        }
    }

    @Property(tries = 100)
    void read_changesOfFormats3And4_isTheLastState(@ForAll long seed, @ForAll @IntRange(min = 3, max = 4) int format) {
        LockValues values = new LockValues(seed);
        ShardState state = owned(values);
        Buffer bytes = Buffer.buffer().appendBuffer(ShardStateCodec.encode(state, format));
        for (int i = 0; i < 5; i++) {
            Set<GrantId> changed = new HashSet<>();
            state = mixed(state, owned(values), values, changed);
            bytes.appendBuffer(changeByLock(state, changed));
            assertThat(StoredShard.read(bytes).state()).isEqualTo(state);
            assertThat(StoredTokens.last(bytes)).isEqualTo(state.lastToken());
        }
    }

    /** Writes a change as formats 3 and 4 have it: with all leases of each lock that it touched. */
    private static Buffer changeByLock(ShardState next, Set<GrantId> changed) {
        List<LockName> locks =
                changed.stream().map(grant -> grant.key().lock()).distinct().toList();
        return new BinaryWriter(256)
                .item(next.commitId(), BinaryLocks::writeCommitId)
                .number(next.lastToken().value())
                .list(
                        locks,
                        (out, lock) -> out.text(lock.value())
                                .list(
                                        next.leases().getOrDefault(lock, List.of()),
                                        (to, lease) -> to.item(lease, BinaryLocks::writeLease)
                                                .list(lease.undoableBy(), BinaryLocks::writeInvocation)))
                .toBuffer();
    }

    @Property(tries = 300)
    void raised_readsBackAsTheRaisedState_andInFormat3HasTheBytesOfOlderMembers(
            @ForAll long seed, @ForAll boolean incomplete) {
        ShardState state = new LockValues(seed).shard();
        FencingToken base = state.lastToken().nextBase();
        ShardState raised = state.raisedTo(base, incomplete);

        Buffer bytes = StoredTokens.raised(ShardStateCodec.encode(state, 4), base, incomplete)
                .orElseThrow();

        assertThat(ShardStateCodec.decode(bytes)).isEqualTo(raised);
        assertThat(StoredTokens.raised(bytes, base, incomplete)).isEmpty();
        assertThat(StoredTokens.raised(ShardStateCodec.encode(state, 3), base, incomplete))
                .contains(ShardStateCodec.encode(raised, 3));
    }

    @Test
    void extendedTo_manyTimes_writesTheWholeFromTimeToTime() {
        ShardState state = owned(new LockValues(1));
        StoredShard whole = StoredShard.snapshot(state);
        StoredShard stored = whole;
        int times = 0;
        Optional<StoredShard> next = stored.extendedTo(state, Set.of());
        while (next.isPresent()) {
            stored = next.get();
            times++;
            next = stored.extendedTo(state, Set.of());
        }
        assertThat(times).isGreaterThan(10);
        assertThat(stored.bytes().length()).isLessThan(2 * whole.bytes().length() + 1_100);
    }

    @Test
    void extendedTo_unsoundLock_isRefusedBeforeItIsWritten() {
        LockValues values = new LockValues(7);
        ShardState state = owned(values);
        while (state.leases().size() < 2) {
            state = owned(values);
        }
        LockName lock = state.leases().firstKey();
        GrantId grant = state.leases().firstEntry().getValue().get(0).id();
        ShardState unsound = new ShardState(
                state.epoch(),
                state.owner(),
                state.commitId(),
                state.lastToken(),
                Map.of(lock, state.leases().get(state.leases().lastKey())),
                Map.of());
        StoredShard stored = StoredShard.snapshot(state);
        assertThatIllegalStateException()
                .isThrownBy(() -> stored.extendedTo(unsound, Set.of(grant)))
                .withMessage("shard state: a lease stands under its own lock");
    }
}
