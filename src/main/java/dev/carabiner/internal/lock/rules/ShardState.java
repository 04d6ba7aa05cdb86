package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * One shard of the lock table, as its register holds it. Immutable.
 *
 * @param epoch grows with every claim
 * @param owner the id of the member that claimed the shard; empty once it was handed over
 * @param commitId unique to one write, so that a reader knows whose write it sees
 * @param lastToken the newest token of the shard
 * @param leases the live leases by lock, each lock's in the order of their tokens; no lock has an
 *     empty list. A changed copy shares all but a few entries
 * @param remainingMillis the time that each lease had left when the shard was handed over, rounded
 *     up; empty while the shard has an owner
 */
public record ShardState(
        long epoch,
        Optional<String> owner,
        String commitId,
        FencingToken lastToken,
        PSortedMap<LockName, List<HeldLease>> leases,
        Map<LeaseKey, Long> remainingMillis) {

    public ShardState {
        // Not Map.copyOf: entries must be read in the order in which they were written, which keeps
        // simulations repeatable.
        remainingMillis = remainingMillis.isEmpty()
                ? Map.of()
                : Collections.unmodifiableMap(new LinkedHashMap<>(remainingMillis));
        check(owner.isPresent() || epoch > 0, "a shard without an owner has had one");
        check(owner.isEmpty() || remainingMillis.isEmpty(), "an owned shard has no remaining times");
    }

    /** The same, with leases in any map. */
    public ShardState(
            long epoch,
            Optional<String> owner,
            String commitId,
            FencingToken lastToken,
            Map<LockName, List<HeldLease>> leases,
            Map<LeaseKey, Long> remainingMillis) {
        this(epoch, owner, commitId, lastToken, TreePMap.from(leases), remainingMillis);
    }

    public ShardState withCommitId(String id) {
        return new ShardState(epoch, owner, id, lastToken, leases, remainingMillis);
    }

    /**
     * Returns this state with tokens that continue above a base.
     *
     * @param incomplete whether leases may be missing. The shard then counts as new, and its next
     *     owner grants and renews nothing during the grace period. A grace period that has begun
     *     continues in either case
     */
    public ShardState raisedTo(FencingToken base, boolean incomplete) {
        FencingToken last = incomplete ? base : lastToken.movedTo(base);
        // A claim may be missing too, after which leases were renewed beyond their remaining times.
        return new ShardState(
                epoch,
                owner,
                "floor:" + base,
                last,
                incomplete ? withoutCheckpoints().leases : leases,
                incomplete ? Map.of() : remainingMillis);
    }

    /** Returns this state with full terms only, for a register that may lack renewals. */
    private ShardState withoutCheckpoints() {
        Map<LockName, List<HeldLease>> plain = new LinkedHashMap<>();
        leases.forEach((lock, held) -> plain.put(
                lock,
                Holders.of(held.stream()
                        .map(lease -> lease.withCheckpointMillis(0))
                        .toList())));
        return new ShardState(epoch, owner, commitId, lastToken, plain, Map.of());
    }

    Optional<HeldLease> find(LeaseKey key) {
        for (HeldLease lease : leases.getOrDefault(key.lock(), List.of())) {
            if (lease.key().equals(key)) {
                return Optional.of(lease);
            }
        }
        return Optional.empty();
    }

    /** Checks the invariants before a state is stored and after it is loaded. Throws on a bug. */
    public void verify() {
        leases.forEach(this::verify);
    }

    /** As {@link #verify()}, for a state in which only these grants have changed. */
    public void verify(Collection<GrantId> changed) {
        for (GrantId grant : changed) {
            LockName lock = grant.key().lock();
            List<HeldLease> held = leases.get(lock);
            if (held != null) {
                verifyCount(held);
                verify(lock, held, Math.max(0, Holders.search(held, grant.token())));
            }
        }
    }

    private void verify(LockName lock, List<HeldLease> held) {
        verifyCount(held);
        for (int at = 0; at < held.size(); at++) {
            verify(lock, held, at);
        }
    }

    private void verify(LockName lock, List<HeldLease> held, int at) {
        HeldLease lease = held.get(at);
        FencingToken before = at == 0 ? FencingToken.NONE : held.get(at - 1).token();
        check(lease.key().lock().equals(lock), "a lease stands under its own lock");
        check(lease.token().compareTo(before) > 0, "tokens of a lock rise");
        check(lease.token().compareTo(lastToken) <= 0, "no token beyond the last");
        check(lease.request().canUseSameLockAs(held.get(0).request()), "modes of a lock fit");
        check(at == 0 || lease.request().mode() != LockMode.EXCLUSIVE, "no exclusive holder beside shared ones");
    }

    private static void verifyCount(List<HeldLease> held) {
        check(!held.isEmpty(), "no empty list of leases");
        LeaseRequest first = held.get(0).request();
        if (first.mode() == LockMode.PERMIT) {
            Permits permits = Holders.permits(held);
            check(permits.taken() <= permits.limit(), "permits within the limit");
            check(permits.fixed().size() <= 1, "modes of a lock fit");
        }
        check(first.mode() != LockMode.EXCLUSIVE || held.size() == 1, "an exclusive holder is alone");
    }

    private static void check(boolean holds, String invariant) {
        if (!holds) {
            throw new IllegalStateException("shard state: " + invariant);
        }
    }
}
