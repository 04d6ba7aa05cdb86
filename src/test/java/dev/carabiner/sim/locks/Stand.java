package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.SimRegister;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A value of a shard's register.
 *
 * @param life of the register; grows by one each time the whole register is lost
 * @param atNanos when the register took this value
 * @param formedNanos when the content was settled: nothing that arrived later is in it
 * @param state empty if the register was lost
 */
public record Stand(int shard, int life, long atNanos, long formedNanos, String writer, Optional<ShardState> state) {
    public List<HeldLease> held(LockName lock) {
        return state.map(now -> now.leases().getOrDefault(lock, List.of())).orElse(List.of());
    }

    public Optional<HeldLease> find(LeaseKey key) {
        // The checks call this for each lease of each value, which is too often for a stream.
        for (HeldLease lease : held(key.lock())) {
            if (lease.key().equals(key)) {
                return Optional.of(lease);
            }
        }
        return Optional.empty();
    }

    public boolean holds(LeaseKey key, long token) {
        return find(key).filter(lease -> lease.token().value() == token).isPresent();
    }

    /** The leases of this lock that their holders have not released. */
    List<HeldLease> inUse(LockName lock) {
        return held(lock).stream().filter(lease -> !lease.isInMinimumHold()).toList();
    }

    Optional<HeldLease> findInUse(LeaseKey key) {
        return find(key).filter(lease -> !lease.isInMinimumHold());
    }

    /** Whether this grant stands, and its holder has not released it. */
    boolean isInUse(LeaseKey key, long token) {
        return findInUse(key).filter(lease -> lease.token().value() == token).isPresent();
    }

    /** What this value has of the grant of that lease. */
    Optional<HeldLease> same(HeldLease lease) {
        return find(lease.key()).filter(here -> here.token().equals(lease.token()));
    }

    /** The leases that were in use in {@code before}, and are gone or only kept in this value. */
    List<HeldLease> endedSince(Stand before) {
        return before.all().stream()
                .filter(lease -> !lease.isInMinimumHold()
                        && !isInUse(lease.key(), lease.token().value()))
                .toList();
    }

    public List<HeldLease> all() {
        List<HeldLease> all = new ArrayList<>();
        state.ifPresent(now -> now.leases().values().forEach(all::addAll));
        return all;
    }

    public long epoch() {
        return state.map(ShardState::epoch).orElse(0L);
    }

    public long lastToken() {
        return state.map(now -> now.lastToken().value()).orElse(0L);
    }

    /** Whether the last token is a base, so that an owner that claims the shard waits out a grace. */
    boolean isNew() {
        long last = lastToken();
        return last == 0 || new FencingToken(last - 1).nextBase().value() == last;
    }

    /** Whether a token floor made this value, and no owner. It grants nothing, but may bring back lost leases. */
    boolean isRaised() {
        return writer.equals(SimRegister.FLOOR);
    }

    /** The leases that this value has and {@code before} had not. */
    List<HeldLease> grantedSince(Stand before) {
        return all().stream()
                .filter(lease -> !before.holds(lease.key(), lease.token().value()))
                .toList();
    }

    @Override
    public String toString() {
        return "shard " + shard + " at " + LockHistory.seconds(atNanos) + " (epoch " + epoch() + ", written by "
                + writer + ")";
    }
}
