package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Short ways to create commands for the lock {@code L}. Unless a coordinator is named, the command
 * comes from invocation 1 at the coordinator {@code coordinator}.
 */
final class Commands {
    static final LockName LOCK = new LockName("L");
    static final String COORDINATOR = "coordinator";
    static final long TTL = 10_000;

    private Commands() {}

    static LeaseKey key(String id) {
        return new LeaseKey(LOCK, new LeaseId(id));
    }

    static LeaseRequest exclusive(String id) {
        return exclusive(id, TTL);
    }

    static LeaseRequest exclusive(String id, long ttlMillis) {
        return exclusive(LOCK, id, ttlMillis);
    }

    static LeaseRequest exclusive(LockName lock, String id, long ttlMillis) {
        return new LeaseRequest(
                new LeaseKey(lock, new LeaseId(id)), LockMode.EXCLUSIVE, 1, 1, ttlMillis, "holder", "{}", "");
    }

    static LeaseRequest shared(String id) {
        return new LeaseRequest(key(id), LockMode.SHARED, 1, 1, TTL, "holder", "{}", "");
    }

    static LeaseRequest permits(String id, int permits, int limit) {
        return new LeaseRequest(key(id), LockMode.PERMIT, permits, limit, TTL, "holder", "{}", "");
    }

    static LeaseRequest ownedBy(String subject, LeaseRequest request) {
        return new LeaseRequest(
                request.key(),
                request.mode(),
                request.permits(),
                request.limit(),
                request.ttlMillis(),
                request.holder(),
                request.metadata(),
                subject);
    }

    static AttemptId from(String coordinator) {
        return new AttemptId(coordinator, 1);
    }

    static LockCommand tryFor(LeaseRequest request) {
        return tryFor(request, COORDINATOR, 1);
    }

    static LockCommand tryFor(LeaseRequest request, String coordinator, long invocation) {
        return new LockCommand.Acquire(from(coordinator), invocation, request, false, Optional.empty(), 0);
    }

    static LockCommand waitFor(LeaseRequest request) {
        return waitFor(request, COORDINATOR, 1);
    }

    static LockCommand waitFor(LeaseRequest request, String coordinator, long invocation) {
        return new LockCommand.Acquire(from(coordinator), invocation, request, true, Optional.empty(), 0);
    }

    static LockCommand waitAgain(LeaseRequest request, Ticket ticket) {
        return new LockCommand.Acquire(from(COORDINATOR), 1, request, true, Optional.of(ticket), 0);
    }

    static LockCommand renew(String id) {
        return renew(id, COORDINATOR);
    }

    static LockCommand renew(String id, String coordinator) {
        return new LockCommand.Renew(
                from(coordinator), key(id), Optional.empty(), OptionalLong.empty(), Principal.ANYBODY);
    }

    static LockCommand renew(String id, long ttlMillis) {
        return new LockCommand.Renew(
                from(COORDINATOR), key(id), Optional.empty(), OptionalLong.of(ttlMillis), Principal.ANYBODY);
    }

    /** Renews the {@code nth} grant, and no other. */
    static LockCommand renewGrant(String id, int nth) {
        return new LockCommand.Renew(
                from(COORDINATOR), key(id), Optional.of(ShardBench.nth(nth)), OptionalLong.empty(), Principal.ANYBODY);
    }

    /** Confirms the grant with the {@code nth} token of the shard. */
    static LockCommand confirm(String id, int nth) {
        return confirm(id, COORDINATOR, nth);
    }

    static LockCommand confirm(String id, String coordinator, int nth) {
        return new LockCommand.Confirm(from(coordinator), 1, key(id), ShardBench.nth(nth));
    }

    static LockCommand release(String id) {
        return release(key(id));
    }

    static LockCommand release(LeaseKey key) {
        return new LockCommand.Release(from(COORDINATOR), key, Optional.empty(), Principal.ANYBODY);
    }

    /** Releases the {@code nth} grant, and no other. */
    static LockCommand release(String id, int nth) {
        return new LockCommand.Release(from(COORDINATOR), key(id), Optional.of(ShardBench.nth(nth)), Principal.ANYBODY);
    }

    static LockCommand keep(String id, long afterMillis) {
        return new LockCommand.ReleaseAfter(
                from(COORDINATOR), key(id), Optional.empty(), afterMillis, Principal.ANYBODY);
    }

    static LockCommand downgrade(String id) {
        return new LockCommand.Downgrade(from(COORDINATOR), key(id), Optional.empty(), Principal.ANYBODY);
    }

    static LockCommand close(String id, String coordinator, int nth) {
        return new LockCommand.Close(from(coordinator), key(id), ShardBench.nth(nth), 1);
    }

    static LockCommand cancel(String id) {
        return new LockCommand.Cancel(from(COORDINATOR), key(id), Optional.empty(), Principal.ANYBODY);
    }

    static LockCommand withdraw(String id, String coordinator, long invocation) {
        return new LockCommand.Withdraw(from(coordinator), invocation, key(id));
    }

    /** Breaks the grants with these tokens of the shard. */
    static LockCommand breaking(Integer... nths) {
        return new LockCommand.Break(
                from(COORDINATOR), LOCK, Stream.of(nths).map(ShardBench::nth).toList(), "operator");
    }

    static LockReply cancelled(boolean ended, boolean stands) {
        return new LockReply.Cancelled(ended, stands, Optional.empty());
    }

    static LockCommand get() {
        return new LockCommand.Get(from(COORDINATOR), LOCK);
    }

    static LockCommand check(FencingToken token) {
        return new LockCommand.Check(from(COORDINATOR), LOCK, token);
    }

    static LockCommand reclaim(String coordinator, LockCommand.Wait... waits) {
        return new LockCommand.Reclaim(from(coordinator), MessagePart.WHOLE, List.of(waits));
    }

    static LockCommand.Wait waiting(LeaseRequest request, long invocation, Ticket ticket) {
        return new LockCommand.Wait(invocation, request, ticket, 0);
    }
}
