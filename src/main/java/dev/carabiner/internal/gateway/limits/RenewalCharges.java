package dev.carabiner.internal.gateway.limits;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.RenewalsAndReleases;
import dev.carabiner.internal.protocol.RenewedAll;
import io.vertx.core.AsyncResult;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Counts {@link RenewalsAndReleases} against the rate once their outcome shows whether they were
 * needed. A request is free if it renews a lease that was due, ends a lease or a wait, or fails
 * with {@code unavailable} or {@code too_many}. Thread-safe.
 */
public final class RenewalCharges {
    private final ClientRates rates;
    private final KnownLeases known = new KnownLeases();

    /**
     * One renewal or release.
     *
     * @param leases as {@link RenewalsAndReleases#leases} returns them
     */
    public record Item(ClientKey client, String op, List<String> leases) {
        /** Reads a request. */
        public static Item of(ClientKey client, String op, JsonObject args) {
            return new Item(client, op, RenewalsAndReleases.leases(op, args));
        }
    }

    RenewalCharges(ClientRates rates) {
        this.rates = rates;
    }

    /**
     * Returns whether a request may begin without a token. It may, unless its client is in debt.
     * Then at least half of its leases must be known as live and, for a renewal, as due.
     */
    public boolean tryPass(Item item, long nowNanos) {
        if (!rates.isInDebt(item.client, nowNanos)) {
            return true;
        }
        if (item.op.equals(Op.LOCK_DOWNGRADE.label())) {
            return false; // A repeat succeeds and leaves the lease live, so nothing else would limit it.
        }
        long[] needed = item.leases.stream()
                .mapToLong(lease -> known.hash(item.client, lease))
                .distinct()
                .filter(hash -> known.isIdle(hash)
                        && (!RenewalsAndReleases.renews(item.op) || known.isDue(hash, millis(nowNanos))))
                .toArray();
        if (needed.length == 0 || 2 * needed.length < item.leases.size()) {
            return false;
        }
        for (long hash : needed) {
            known.claim(hash);
        }
        return true;
    }

    /** Returns whether this lease was live when its client last heard of it from this member. */
    public boolean isLive(ClientKey client, String lease) {
        return known.isLive(known.hash(client, lease));
    }

    /** Notes the result of an acquire. */
    public void granted(ClientKey client, JsonObject grant, long nowNanos) {
        RenewalsAndReleases.lease(grant).ifPresent(lease -> known.granted(known.hash(client, lease), millis(nowNanos)));
    }

    /**
     * Charges a token for each lease whose renewal or release was needless.
     *
     * @param paid how many tokens the request has taken in advance
     */
    public void settle(Item item, int paid, AsyncResult<JsonObject> outcome, long nowNanos) {
        int count = item.leases.size();
        List<RenewedAll.Outcome> each = outcome.succeeded() && item.op.equals(Op.LOCK_RENEW_ALL.label())
                ? RenewedAll.parse(outcome.result(), count).outcomes()
                : List.of();
        int needless = count == 0 ? 1 : 0;
        for (int i = 0; i < count; i++) {
            long hash = known.hash(item.client, item.leases.get(i));
            boolean free = each.isEmpty()
                    ? noteSingle(hash, item.op, outcome, millis(nowNanos))
                    : noteInBulk(hash, each.get(i), millis(nowNanos));
            needless += free ? 0 : 1;
        }
        if (needless > 0) {
            rates.charge(item.client, needless, paid, nowNanos);
        }
    }

    // Each of these three returns whether the request for this lease is free of charge.

    private boolean noteSingle(long hash, String op, AsyncResult<JsonObject> outcome, long nowMillis) {
        if (outcome.failed()) {
            return noteFailure(hash, outcome.cause());
        }
        if (RenewalsAndReleases.renews(op)) {
            return known.renewed(hash, outcome.result().getLong("ttl"), nowMillis);
        }
        if (op.equals(Op.LOCK_DOWNGRADE.label())) {
            return false;
        }
        if (!outcome.result().getBoolean("cancelled", true)) {
            known.refused(hash);
            return false;
        }
        return known.ended(hash, nowMillis);
    }

    private boolean noteInBulk(long hash, RenewedAll.Outcome outcome, long nowMillis) {
        return outcome instanceof RenewedAll.Succeeded kept
                ? known.renewed(hash, kept.ttlMillis(), nowMillis)
                : noteFailure(hash, ((RenewedAll.Failed) outcome).why());
    }

    private boolean noteFailure(long hash, Throwable cause) {
        if (cause instanceof OperationFailure failure
                && (failure.code() == ErrorCode.UNAVAILABLE || failure.code() == ErrorCode.TOO_MANY)) {
            known.unclaim(hash);
            return true;
        }
        known.refused(hash);
        return false;
    }

    private static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }
}
