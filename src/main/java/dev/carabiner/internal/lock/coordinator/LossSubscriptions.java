package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Records which caller at this member holds which lease, so that the member can notify a holder of
 * a lost lease. The notice is only a hint: an owner pushes it to the coordinator that last acquired
 * or renewed the lease, and a new owner does not know that coordinator before the next renewal.
 *
 * <p>An entry is kept for as long as a lease can live without a renewal, and a little longer. So
 * the entries of a caller that never closes expire by themselves.
 */
public final class LossSubscriptions {
    /**
     * How much longer than twice the lease's time to live an entry is kept. An owner may start that
     * time anew once, and may be slow to do so.
     */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    /** How many other callers one lease remembers. With more, no closing caller releases it. */
    private static final int OTHER_CALLER_LIMIT = 16;

    private final String memberId;
    private final Ticker ticker;

    // Owned by the coordination context.
    private final Map<LeaseKey, Subscription> subscriptions = new HashMap<>();
    private int addedSinceSweep;
    private long lastNumber;

    public LossSubscriptions(String memberId, Ticker ticker) {
        this.memberId = memberId;
        this.ticker = ticker;
    }

    /**
     * Receives the notice that a lease is gone although this holder did not end it. Called once for
     * each lease, on the coordination context.
     */
    public interface LossListener {
        void lost(Push.LeaseLost loss);
    }

    /**
     * A caller's last request for a lease: its number, and until when the caller may rely on it.
     */
    private record LastRequest(long requestNumber, long untilNanos) {}

    /** Who holds a lease here, and who else may. */
    private static final class Subscription {
        final Holder holder;
        final FencingToken token;
        long ttlNanos;
        /** Until when the holder may count on the lease, after its last response. */
        long countsUntilNanos;
        /** Whether the lease is to end when its holder closes. */
        final boolean releaseOnClose;
        /** The number of the holder's request. */
        long requestNumber;
        /**
         * The other callers here that have requested the lease. The order of requests does not show
         * which caller is at work: the last one can come late, over a connection that its client
         * has replaced.
         */
        private Map<Holder, LastRequest> others = Map.of();

        private boolean contested;

        Subscription(
                Holder holder,
                FencingToken token,
                long nowNanos,
                long ttlMillis,
                boolean releaseOnClose,
                long requestNumber) {
            this.holder = holder;
            this.token = token;
            this.releaseOnClose = releaseOnClose;
            extend(requestNumber, nowNanos, ttlMillis);
        }

        void extend(long request, long nowNanos, long ttlMillis) {
            requestNumber = request;
            ttlNanos = ttlMillis * 1_000_000;
            countsUntilNanos = nowNanos + ttlNanos;
        }

        void inheritFrom(Subscription before) {
            boolean sameGrant = before.token.equals(token);
            before.others.forEach((caller, lastRequest) -> {
                if (caller != holder && (sameGrant || lastRequest.requestNumber() > requestNumber)) {
                    mutableOthers().put(caller, lastRequest);
                }
            });
            if (sameGrant && before.holder != holder) {
                mutableOthers().put(before.holder, new LastRequest(before.requestNumber, before.countsUntilNanos));
            }
            contested = sameGrant && before.contested;
        }

        /** Few leases have other callers, so the map is made when it is needed. */
        Map<Holder, LastRequest> mutableOthers() {
            if (others.isEmpty()) {
                others = new HashMap<>();
            }
            return others;
        }

        void addOtherCaller(Holder caller, LastRequest lastRequest) {
            if (others.size() < OTHER_CALLER_LIMIT) {
                mutableOthers().put(caller, lastRequest);
            } else {
                contested = true;
            }
        }

        boolean endsWithHolder(long nowNanos) {
            mutableOthers()
                    .entrySet()
                    .removeIf(other ->
                            other.getKey().left || nowNanos - other.getValue().untilNanos() >= 0);
            return releaseOnClose && !contested && others.isEmpty();
        }

        boolean isOver(long nowNanos) {
            return nowNanos - countsUntilNanos >= ttlNanos + MARGIN.toNanos();
        }
    }

    /** Opens a holder for one caller. May be called from any context. */
    public Holder open(LossListener listener) {
        return new Holder(listener);
    }

    /**
     * One caller and the leases that it holds. If two callers acquire or renew one lease, it
     * belongs to the later one.
     */
    public final class Holder {
        private final LossListener listener;
        private final Set<LeaseKey> keys = new LinkedHashSet<>();
        private boolean left;
        private boolean closed;

        private Holder(LossListener listener) {
            this.listener = listener;
        }

        /**
         * Records that this caller requests the lease, or its renewal. If another caller here
         * holds the lease, the lease does not end with that caller until a time to live has passed:
         * the response to this caller may be in flight while the other closes.
         *
         * @return the number of the request, for the methods that record its response
         */
        public long onRequest(LeaseKey key) {
            long number = ++lastNumber;
            Subscription subscription = subscriptions.get(key);
            if (subscription != null && subscription.holder != this) {
                subscription.addOtherCaller(this, new LastRequest(number, ticker.nanoTime() + subscription.ttlNanos));
            }
            return number;
        }

        /** Whether a caller at this member holds the lease, as far as is known here. */
        public boolean isLive(LeaseKey key) {
            Subscription subscription = subscriptions.get(key);
            return subscription != null && ticker.nanoTime() - subscription.countsUntilNanos < 0;
        }

        /** Records that a request was refused because the lease belongs to another principal. */
        public void refused(LeaseKey key, long requestNumber) {
            Subscription subscription = subscriptions.get(key);
            if (subscription != null) {
                subscription
                        .mutableOthers()
                        .computeIfPresent(
                                this,
                                (same, lastRequest) ->
                                        lastRequest.requestNumber() == requestNumber ? null : lastRequest);
            }
        }

        /**
         * Records that this caller has just been granted the lease. {@code closes} says whether
         * the lease is to end with the caller. It does not while another caller may count on it.
         */
        public void granted(
                LeaseKey key, long requestNumber, FencingToken token, long ttlMillis, boolean releaseOnClose) {
            holds(key, requestNumber, token, ttlMillis, releaseOnClose);
        }

        /** Records that this caller has just renewed the lease. */
        public void renewed(LeaseKey key, long requestNumber, FencingToken token, long ttlMillis) {
            Subscription before = subscriptions.get(key);
            if (before == null || before.holder != this) {
                holds(key, requestNumber, token, ttlMillis, false);
            } else if (before.token.equals(token)) {
                // In place: a new entry would live for seconds, and each collection would copy it.
                before.extend(requestNumber, ticker.nanoTime(), ttlMillis);
                sweepNowAndThen();
            } else {
                holds(key, requestNumber, token, ttlMillis, before.releaseOnClose);
            }
        }

        private void holds(
                LeaseKey key, long requestNumber, FencingToken token, long ttlMillis, boolean releaseOnClose) {
            Subscription before = subscriptions.get(key);
            if (closed) {
                return;
            }
            long now = ticker.nanoTime();
            if (before != null && isLater(before, requestNumber, token)) {
                if (before.token.equals(token)) {
                    before.addOtherCaller(this, new LastRequest(requestNumber, now + ttlMillis * 1_000_000));
                }
                return;
            }
            sweepNowAndThen();
            Subscription next = new Subscription(this, token, now, ttlMillis, releaseOnClose, requestNumber);
            if (before != null) {
                next.inheritFrom(before);
                before.holder.keys.remove(key);
            }
            subscriptions.put(key, next);
            keys.add(key);
        }

        /**
         * Replies can overtake each other, so the lease belongs to the caller of the last request.
         */
        private boolean isLater(Subscription before, long requestNumber, FencingToken token) {
            int order = before.token.compareTo(token);
            return order > 0 || (order == 0 && before.holder != this && before.requestNumber > requestNumber);
        }

        /**
         * Records that this caller has ended the lease. If another caller here held it, that caller
         * is notified.
         */
        public void ended(LeaseKey key, FencingToken token) {
            Subscription subscription = subscriptions.get(key);
            if (subscription != null && subscription.token.equals(token)) {
                forget(key, subscription);
                if (subscription.holder != this) {
                    subscription.holder.listener.lost(new Push.LeaseLost(memberId, key, token, Push.Loss.RELEASED, ""));
                }
            }
        }

        /**
         * Records that the client has closed this caller. Call {@link #close} afterwards.
         *
         * @return the leases that end with this caller, with their tokens
         */
        public Map<LeaseKey, FencingToken> leave() {
            left = true;
            Map<LeaseKey, FencingToken> closing = new LinkedHashMap<>();
            for (LeaseKey key : keys) {
                Subscription subscription = subscriptions.get(key);
                if (subscription != null && subscription.endsWithHolder(ticker.nanoTime())) {
                    closing.put(key, subscription.token);
                }
            }
            return closing;
        }

        /** Forgets this caller and its leases. It gets no further notice. */
        public void close() {
            closed = true;
            keys.forEach(subscriptions::remove);
            keys.clear();
        }
    }

    /** Notifies the caller that holds the lease here, if there is one, and forgets the lease. */
    public void lost(Push.LeaseLost loss) {
        Subscription subscription = subscriptions.get(loss.key());
        // A late message about an earlier lease under the same key says nothing about this one.
        if (subscription != null && subscription.token.compareTo(loss.token()) <= 0) {
            forget(loss.key(), subscription);
            subscription.holder.listener.lost(loss);
        }
    }

    private void forget(LeaseKey key, Subscription subscription) {
        subscriptions.remove(key);
        subscription.holder.keys.remove(key);
    }

    int size() {
        return subscriptions.size();
    }

    /**
     * Removes expired entries. It searches all entries only after as many have been added, so each
     * addition costs constant time on average.
     */
    private void sweepNowAndThen() {
        if (++addedSinceSweep <= subscriptions.size()) {
            return;
        }
        addedSinceSweep = 0;
        long now = ticker.nanoTime();
        subscriptions.entrySet().removeIf(entry -> {
            boolean over = entry.getValue().isOver(now);
            if (over) {
                entry.getValue().holder.keys.remove(entry.getKey());
            }
            return over;
        });
    }
}
