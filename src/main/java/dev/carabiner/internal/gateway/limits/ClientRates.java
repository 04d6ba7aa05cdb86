package dev.carabiner.internal.gateway.limits;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.RenewalsAndReleases;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Limits how many requests a second each client may make, over all contexts that serve the
 * gateways. May be used by several threads at once.
 *
 * <p>The table is bounded: when it is full, it drops the quarter of the clients that have used the
 * least of their rate. An attacker gains nothing from that: a dropped client starts again with a
 * full bucket, but so does any client that connects from a new address.
 */
public final class ClientRates {
    /**
     * How far a client may run ahead of its rate before its requests are refused, on gateways that
     * can slow it down first.
     */
    public static final long DELAY_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int MAX_CLIENTS = 10_000;
    private static final int BORROW_LIMIT = 32;

    /** Below this rate, a socket that borrows several tokens delays the others too long. */
    private static final int MIN_RATE_FOR_BORROW_LIMIT = 500;

    /** The longest time that a client stays in debt after a charged renewal or release. */
    private static final long DEBT_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final OptionalInt perSecond;
    private final OptionalInt perSubject;
    private final int maxClients;
    private final ConcurrentMap<ClientKey, Buckets> buckets = new ConcurrentHashMap<>();
    private final AtomicBoolean dropping = new AtomicBoolean();
    private final Optional<RenewalCharges> renewalCharges;

    /**
     * What one client has used.
     *
     * @param logins counts the handshakes and further credentials of a known caller. Busy sockets
     *     keep {@code requests} empty, and a holder must be able to reconnect all the same
     * @param waste counts only the renewals and releases that were charged
     */
    private record Buckets(TokenBucket requests, TokenBucket logins, TokenBucket waste) {
        long missing(long nowNanos) {
            return requests.missing(nowNanos) + logins.missing(nowNanos) + waste.missing(nowNanos);
        }
    }

    /**
     * Creates the limits of a member.
     *
     * @param perSecond for an address, and for attempts to authenticate; empty: nobody is limited
     * @param perSubject for a client that has authenticated
     */
    public ClientRates(OptionalInt perSecond, OptionalInt perSubject) {
        this(perSecond, perSubject, MAX_CLIENTS);
    }

    ClientRates(OptionalInt perSecond, OptionalInt perSubject, int maxClients) {
        this.perSecond = perSecond;
        this.perSubject = perSubject;
        this.maxClients = maxClients;
        this.renewalCharges = perSecond.isPresent() ? Optional.of(new RenewalCharges(this)) : Optional.empty();
    }

    /** Returns what counts {@link RenewalsAndReleases}; empty if there is no limit. */
    public Optional<RenewalCharges> renewalCharges() {
        return renewalCharges;
    }

    /**
     * Counts a request on a gateway that cannot delay it, only answer it.
     *
     * @throws OperationFailure {@code too_many} with {@code retryAfter}, in whole seconds
     */
    public void take(ClientKey client, long nowNanos) {
        if (perSecond.isPresent()) {
            TokenBucket bucket = bucketsOf(client, nowNanos).requests;
            requireNow(bucket, bucket.take(nowNanos));
        }
    }

    /** Counts the handshake of a known caller, and fails as {@link #take} does. */
    public void takeLogin(ClientKey client, long nowNanos) {
        if (perSecond.isPresent()) {
            TokenBucket bucket = bucketsOf(client, nowNanos).logins;
            requireNow(bucket, bucket.take(nowNanos));
        }
    }

    /**
     * Checks that this client may make another request, and counts none. Checked before a
     * credential is verified: otherwise a client could have any number of them tried.
     *
     * @throws OperationFailure {@code too_many}
     */
    public void requireRoom(ClientKey client, long nowNanos) {
        Buckets known = buckets.get(client);
        if (known != null) {
            requireNow(known.requests, known.requests.due(nowNanos));
        }
    }

    /**
     * Counts a request on a gateway that can delay the client. Returns for how many nanoseconds to
     * delay it. Empty if the request must be refused, because earlier requests of the same client
     * have used up {@link #DELAY_LIMIT_NANOS}, or twice that if its sockets borrow several tokens.
     */
    public OptionalLong borrow(ClientKey client, long nowNanos) {
        if (perSecond.isEmpty()) {
            return OptionalLong.of(0);
        }
        long limitNanos = borrowLimitOf(client) > 1 ? 2 * DELAY_LIMIT_NANOS : DELAY_LIMIT_NANOS;
        return bucketsOf(client, nowNanos).requests.borrow(nowNanos, limitNanos);
    }

    /**
     * Returns how many tokens a socket of a limited client may borrow before it waits for them.
     * With a limit of one, a waiting socket would get one request in each iteration of a busy loop,
     * while the socket that came first used the rest of the rate.
     */
    public int borrowLimitOf(ClientKey client) {
        return rateOf(client) < MIN_RATE_FOR_BORROW_LIMIT ? 1 : BORROW_LIMIT;
    }

    /** Counts a further credential of a known caller, as {@link #borrow} counts a request. */
    public OptionalLong borrowLogin(ClientKey client, long nowNanos) {
        return perSecond.isEmpty()
                ? OptionalLong.of(0)
                : bucketsOf(client, nowNanos).logins.borrow(nowNanos, DELAY_LIMIT_NANOS);
    }

    /** The failure for a request that {@link #borrow} has refused. */
    public OperationFailure tooMany(ClientKey client) {
        return refusal(rateOf(client), DELAY_LIMIT_NANOS);
    }

    /** The failure for an attempt to authenticate that was refused. */
    public OperationFailure tooManyLogins() {
        return refusal(perSecond.getAsInt(), DELAY_LIMIT_NANOS);
    }

    /**
     * Counts needless renewals or releases of {@code leases} leases, of which {@code paid} were
     * counted in advance.
     */
    void charge(ClientKey client, int leases, int paid, long nowNanos) {
        Buckets used = bucketsOf(client, nowNanos);
        // Cap this debt at half the delay limit, so that the client's sockets can still borrow.
        used.requests.charge(leases - paid, nowNanos, DELAY_LIMIT_NANOS / 2);
        used.waste.charge(leases, nowNanos, DEBT_LIMIT_NANOS);
    }

    /** Whether the needless renewals and releases of this client alone exceed its rate. */
    boolean isInDebt(ClientKey client, long nowNanos) {
        Buckets known = buckets.get(client);
        return known != null && known.waste.due(nowNanos) > 0;
    }

    int clients() {
        return buckets.size();
    }

    private int rateOf(ClientKey client) {
        return (client.isSubject() ? perSubject : perSecond).getAsInt();
    }

    private Buckets bucketsOf(ClientKey client, long nowNanos) {
        Buckets known = buckets.get(client);
        if (known != null) {
            return known;
        }
        if (buckets.size() >= maxClients && dropping.compareAndSet(false, true)) {
            dropQuiet(nowNanos);
            dropping.set(false);
        }
        return buckets.computeIfAbsent(
                client,
                unknown -> new Buckets(
                        new TokenBucket(rateOf(client), nowNanos),
                        new TokenBucket(perSecond.getAsInt(), nowNanos),
                        new TokenBucket(rateOf(client), nowNanos)));
    }

    private void dropQuiet(long nowNanos) {
        Map<ClientKey, Long> missing = new HashMap<>(); // Read once: a bucket may change while they are sorted.
        buckets.forEach((client, bucket) -> missing.put(client, bucket.missing(nowNanos)));
        missing.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .limit(Math.max(1, maxClients / 4))
                .forEach(quiet -> buckets.remove(quiet.getKey()));
    }

    private static void requireNow(TokenBucket bucket, long dueNanos) {
        if (dueNanos > 0) {
            throw refusal(bucket.perSecond(), dueNanos);
        }
    }

    private static OperationFailure refusal(int rate, long dueNanos) {
        long second = TimeUnit.SECONDS.toNanos(1);
        return new OperationFailure(
                ErrorCode.TOO_MANY,
                "requests: too many (expected: at most " + rate + " per second from one client)",
                new JsonObject().put("retryAfter", (dueNanos + second - 1) / second));
    }
}
