package dev.carabiner.internal.protocol;

import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A lock as {@code lock.get} and {@code lock.list} show it: a snapshot of one moment. A lock
 * without holders is {@code free}, even if it has never been held.
 *
 * @param mode of the holders; empty for a free lock
 * @param limit of permits, 1 for an exclusive holder; empty for a free lock and for shared holders
 * @param newestToken the newest token granted, or an upper bound of it while the lock is free
 * @param waiters in queue order; the JSON contains at most {@value #MAX_WAITERS} of them
 * @param waiting the total number of waiters
 * @param owner the member that owns the lock's shard, if known
 */
public record LockDocument(
        LockName lock,
        Optional<LockMode> mode,
        Optional<Integer> limit,
        long newestToken,
        List<Holder> holders,
        List<Waiter> waiters,
        int waiting,
        Optional<String> owner,
        int shard) {
    /** The most waiters in a document; {@code waiting} has the full count. */
    public static final int MAX_WAITERS = 100;

    public LockDocument {
        holders = List.copyOf(holders);
        waiters = List.copyOf(waiters.size() > MAX_WAITERS ? waiters.subList(0, MAX_WAITERS) : waiters);
        if (waiting < waiters.size()) {
            throw new IllegalArgumentException(
                    "waiting: " + waiting + " (expected: at least the " + waiters.size() + " waiters shown)");
        }
    }

    /**
     * A live lease.
     *
     * @param leaseId empty if the reader may not see it
     * @param acquiredSeconds when it was granted, wall clock, seconds since 1970, for people
     * @param kept whether the lease is released, and in its minimum hold
     */
    public record Holder(
            Optional<LeaseId> leaseId,
            String holder,
            long token,
            int permits,
            Duration ttl,
            Duration remaining,
            long acquiredSeconds,
            long renewals,
            JsonObject metadata,
            boolean kept) {
        /** A lease that its holder has not released. */
        public Holder(
                Optional<LeaseId> leaseId,
                String holder,
                long token,
                int permits,
                Duration ttl,
                Duration remaining,
                long acquiredSeconds,
                long renewals,
                JsonObject metadata) {
            this(leaseId, holder, token, permits, ttl, remaining, acquiredSeconds, renewals, metadata, false);
        }

        public JsonObject toJson() {
            JsonObject json = new JsonObject();
            leaseId.ifPresent(id -> json.put("leaseId", id.value()));
            if (kept) {
                json.put("kept", true);
            }
            // An expired lease is shown until its expiry is committed, but with no negative time.
            long left = Math.max(0, remaining.toMillis());
            return json.put("holder", holder)
                    .put("token", token)
                    .put("permits", permits)
                    .put("ttl", ttl.toMillis())
                    .put("remaining", left)
                    .put("acquired", Instant.ofEpochSecond(acquiredSeconds).toString())
                    .put("renewals", renewals)
                    .put("metadata", metadata);
        }
    }

    /**
     * A waiter in the queue.
     *
     * @param leaseId empty if the reader may not see it
     * @param position 1 for the head of the queue
     * @param waited the time since the wait was first queued
     */
    public record Waiter(Optional<LeaseId> leaseId, String holder, int position, LockMode mode, Duration waited) {
        public JsonObject toJson() {
            JsonObject json = new JsonObject();
            leaseId.ifPresent(id -> json.put("leaseId", id.value()));
            return json.put("holder", holder)
                    .put("position", position)
                    .put("mode", mode.label())
                    .put("waited", waited.toMillis());
        }
    }

    public JsonObject toJson() {
        JsonObject json = new JsonObject().put("lock", lock.value()).put("state", holders.isEmpty() ? "free" : "held");
        mode.ifPresent(value -> json.put("mode", value.label()));
        limit.ifPresent(value -> json.put("limit", value));
        json.put("newestToken", newestToken)
                .put(
                        "holders",
                        new JsonArray(holders.stream().map(Holder::toJson).toList()))
                .put(
                        "waiters",
                        new JsonArray(waiters.stream().map(Waiter::toJson).toList()))
                .put("waiting", waiting);
        owner.ifPresent(name -> json.put("owner", name));
        return json.put("shard", shard);
    }
}
