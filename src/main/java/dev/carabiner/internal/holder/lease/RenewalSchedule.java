package dev.carabiner.internal.holder.lease;

import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.RenewAllArgs;
import dev.carabiner.internal.protocol.RenewalTimeout;
import dev.carabiner.internal.protocol.RenewedAll;
import dev.carabiner.internal.values.Ascii;
import dev.carabiner.internal.values.GrantId;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Renews the leases of one holder, with one timer: each after a third of its time to live, and soon
 * again after a failure or without a response. Leases that are due at about the same time share a
 * request, and so stay together. Runs on the holder's context.
 */
public final class RenewalSchedule {
    /** Shorter leases are renewed singly: a bulk response waits for the slowest owner. */
    private static final long BULK_TTL_MILLIS = 5_000;

    private static final int RENEWALS_PER_TTL = 3;

    /** A lease is renewed early, with others, by at most its time to live divided by this. */
    private static final int EARLY_DIVISOR = 30;

    // The limits on renewals in flight. Further ones wait here, the earliest expiry first.
    private static final int MIN_WINDOW = 256;
    private static final int MAX_WINDOW = 4_096;
    private static final int REQUEST_LIMIT = 512;

    /** A slower response halves the window: in a long queue at the owner, no urgent renewal can pass. */
    private static final Duration SLOW_RESPONSE = Duration.ofSeconds(1);

    /** The time between two leases that are renewed only because the connection is new. */
    private static final Duration RECONNECT_INTERVAL = Duration.ofMillis(2);
    /** How much earlier such a renewal must come than the regular one, to be worth its load. */
    private static final Duration RECONNECT_GAIN = Duration.ofSeconds(10);

    /** The size of a lease in a request, without its lock name and lease id. */
    private static final int LEASE_BYTES = 56;

    private final HolderContext context;
    private final LockLink link;

    // Owned by the holder's context.
    private final TreeSet<Entry> scheduled = new TreeSet<>(RenewalSchedule::byTime);
    private final TreeSet<Entry> due = new TreeSet<>(RenewalSchedule::byTime);
    private Optional<Timers.Timer> timer = Optional.empty();
    private long timerNanos;
    private long lastSerial;
    private int window = 1_024;
    private int leasesInFlight;
    private int requestsInFlight;

    /** How many renewals of the leases that share requests fall due in a second. */
    private double duePerSecond;

    /** Receives the outcomes of the renewals of one lease. */
    public interface Listener {
        /** A renewal is due, whether or not it can be sent now. */
        default void due() {}

        /** Calls {@link Entry#renewed} if this response extends the lease. */
        void renewed(long sentNanos, long ttlMillis);

        void notRenewed(Throwable failure);
    }

    RenewalSchedule(HolderContext context, LockLink link) {
        this.context = context;
        this.link = link;
    }

    /** Returns the entry of a lease. Its renewals begin with the first call of {@link Entry#renewed}. */
    public Entry entry(GrantId grant, Listener listener) {
        return new Entry(grant, listener);
    }

    /** One lease: scheduled, due, or part of a request. */
    public final class Entry {
        private final GrantId grant;
        private final Listener listener;
        private final long serial = ++lastSerial;
        private long ttlMillis;
        private long endNanos;
        private boolean stopped;

        /** The set that holds it, sorted by {@link #atNanos}. */
        private @Nullable Set<Entry> place;

        private long atNanos;

        /** The request that has to schedule it again. */
        private @Nullable Request request;

        private Entry(GrantId grant, Listener listener) {
            this.grant = grant;
            this.listener = listener;
        }

        /**
         * The lease was granted or renewed.
         *
         * @param countsFromNanos the time from which the holder counts {@code ttl}
         */
        public void renewed(long countsFromNanos, long ttl) {
            duePerSecond -= ownRate();
            ttlMillis = ttl;
            duePerSecond += ownRate();
            endNanos = countsFromNanos + ttl * 1_000_000;
            schedule(countsFromNanos + ttl * 1_000_000 / RENEWALS_PER_TTL);
        }

        /**
         * Renews early, because requests use another connection. Many leases are spread over time:
         * a member has just failed, and the others are busy with the failover.
         *
         * @param before how many leases have done so before this one
         */
        @SuppressWarnings("ReferenceEquality") // Which set it is, not what it holds.
        public void reconnected(int before) {
            if (request != null && request.entries.size() > 1) {
                return; // The link repeats that request over the new connection.
            }
            long nanos = context.nanoTime() + Math.max(0, before - MIN_WINDOW) * RECONNECT_INTERVAL.toNanos();
            if (before < MIN_WINDOW || (place == scheduled && atNanos - nanos > RECONNECT_GAIN.toNanos())) {
                schedule(nanos);
            }
        }

        private void renew() {
            schedule(context.nanoTime());
        }

        /** Ends the renewals: the lease is not held any more. */
        public void stop() {
            duePerSecond -= ownRate();
            stopped = true;
            leave();
            if (scheduled.isEmpty()) {
                cancelTimer();
            }
        }

        private void schedule(long nanos) {
            if (!stopped) {
                enter(scheduled, nanos);
                wakeAt(nanos);
            }
        }

        private void enter(Set<Entry> set, long nanos) {
            leave();
            atNanos = nanos;
            place = set;
            set.add(this);
        }

        private void leave() {
            if (place != null) {
                place.remove(this);
            }
            if (request != null && --request.open == 0) {
                request.retryTimer.cancel();
            }
            place = null;
            request = null;
        }

        private boolean goesAlone() {
            return ttlMillis < BULK_TTL_MILLIS;
        }

        private double ownRate() {
            return stopped || goesAlone() ? 0 : RENEWALS_PER_TTL * 1_000.0 / ttlMillis;
        }

        /** Returns a fraction of the time to live, within bounds. */
        private Duration part(int divisor, long leastMillis, long mostMillis) {
            return Duration.ofMillis(Math.min(Math.max(ttlMillis / divisor, leastMillis), mostMillis));
        }
    }

    /** JSON escapes quotes and backslashes. No other UTF-16 unit of a name takes more than three bytes. */
    private static int bytesOf(String text) {
        boolean plain = Ascii.isPrintable(text) && text.indexOf('"') < 0 && text.indexOf('\\') < 0;
        return plain ? text.length() : 3 * text.length();
    }

    private static int byTime(Entry a, Entry b) {
        return a.atNanos == b.atNanos ? Long.compare(a.serial, b.serial) : Long.signum(a.atNanos - b.atNanos);
    }

    private void wakeAt(long nanos) {
        if (timer.isEmpty() || nanos - timerNanos < 0) {
            cancelTimer();
            timerNanos = nanos;
            timer = Optional.of(context.within(Duration.ofNanos(Math.max(0, nanos - context.nanoTime())), this::wake));
        }
    }

    private void cancelTimer() {
        timer.ifPresent(Timers.Timer::cancel);
        timer = Optional.empty();
    }

    private void wake() {
        timer = Optional.empty();
        long now = timerNanos + Math.max(0, context.nanoTime() - timerNanos); // The timer may be early.
        while (!scheduled.isEmpty()) {
            Entry first = scheduled.first();
            if (first.atNanos - now > first.part(EARLY_DIVISOR, 0, 1_000).toNanos()) {
                wakeAt(first.atNanos);
                break;
            }
            first.listener.due();
            if (first.goesAlone()) {
                new Request(List.of(first)).send();
            } else {
                first.enter(due, first.endNanos);
            }
        }
        sendDue();
    }

    /**
     * Keeps room for the renewals of three seconds. With less, slow responses alone would delay
     * renewals, and each that is late costs its owner two writes for a lease checkpoint.
     */
    private int leastWindow() {
        return (int) Math.max(MIN_WINDOW, Math.min(MAX_WINDOW, Math.round(3 * duePerSecond)));
    }

    private void sendDue() {
        while (!due.isEmpty() && leasesInFlight < window && requestsInFlight < REQUEST_LIMIT) {
            List<Entry> entries = new ArrayList<>();
            long room = link.bulkBytes();
            for (Entry entry : due) {
                room -= LEASE_BYTES
                        + bytesOf(entry.grant.key().lock().value())
                        + bytesOf(entry.grant.key().leaseId().value());
                if ((room < 0 && !entries.isEmpty()) || entries.size() == Math.min(window, RenewAllArgs.LEASE_LIMIT)) {
                    break;
                }
                entries.add(entry);
            }
            new Request(entries).send();
            if (link.isReconnecting()) {
                // The rest waits to go in bulk: single renewals would flood a member during the failover.
                // This request hastens the reconnect, and its response or retry resumes the sending.
                return;
            }
        }
    }

    /** One request for one or more leases. */
    private final class Request {
        private final List<Entry> entries;

        /** Sets the timeouts. It need not be the first to expire. */
        private final Entry shortest;

        private final long sentNanos = context.nanoTime();
        private final boolean counted;

        /** Retries the renewals, because the response may be lost. */
        private final Timers.Timer retryTimer;

        private int open;

        Request(List<Entry> entries) {
            this.entries = entries;
            this.shortest = Collections.min(entries, Comparator.comparingLong(entry -> entry.ttlMillis));
            this.counted = !entries.get(0).goesAlone();
            this.open = entries.size();
            // A slow member still works on a bulk request. Sooner than the next regular renewal, a
            // retry would multiply the load on an owner that is already behind.
            Duration patience =
                    entries.size() == 1 ? shortest.part(5, 20, 4_000) : shortest.part(RENEWALS_PER_TTL, 20, 8_000);
            this.retryTimer = context.after(patience, this::retry);
        }

        private void retry() {
            entries.stream().filter(entry -> entry.request == this).forEach(Entry::renew);
        }

        void send() {
            for (Entry entry : entries) {
                entry.leave();
                entry.request = this;
            }
            count(1);
            GrantId first = entries.get(0).grant;
            Duration timeout = RenewalTimeout.forTtl(shortest.ttlMillis);
            Future<RenewedAll> response = entries.size() == 1
                    ? link.renew(first.key(), first.token(), timeout)
                            .map(ttl -> new RenewedAll(List.of(new RenewedAll.Succeeded(ttl))))
                    : link.renewAll(entries.stream().map(entry -> entry.grant).toList(), timeout);
            response.onComplete(outcome -> context.run(() -> onResponse(outcome)));
        }

        private void onResponse(AsyncResult<RenewedAll> response) {
            count(-1);
            if (context.nanoTime() - sentNanos > SLOW_RESPONSE.toNanos()) {
                window = Math.max(leastWindow(), window / 2);
            } else if (response.succeeded() && !due.isEmpty()) {
                window = Math.min(MAX_WINDOW, window + 1 + entries.size() / 4);
            }
            for (int i = 0; i < entries.size(); i++) {
                Entry entry = entries.get(i);
                if (response.failed()) {
                    failed(entry, response.cause());
                } else if (response.result().outcomes().get(i) instanceof RenewedAll.Succeeded renewed) {
                    entry.listener.renewed(sentNanos, renewed.ttlMillis());
                } else if (response.result().outcomes().get(i) instanceof RenewedAll.Failed failed) {
                    failed(entry, failed.why());
                }
            }
            sendDue();
        }

        private void failed(Entry entry, Throwable failure) {
            entry.listener.notRenewed(failure);
            if (entry.request == this) {
                entry.schedule(context.nanoTime() + entry.part(10, 10, 500).toNanos());
            }
        }

        private void count(int sign) {
            if (counted) {
                leasesInFlight += sign * entries.size();
                requestsInFlight += sign;
            }
        }
    }
}
