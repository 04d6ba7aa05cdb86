package dev.carabiner.campaigns.live;

import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.Locks;
import dev.carabiner.client.CarabinerClient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The applications that use one member, each with a Java client that knows no other member.
 *
 * <ul>
 *   <li>A <em>bystander</em> holds 8 leases of 10 s.
 *   <li>A <em>timer</em> takes a free lock every 50 ms. It does not wait for the last response,
 *       because the median would then hide a standstill.
 *   <li>A <em>rival</em> asks for the locks of the next member's bystander, and for one lock that
 *       all rivals want.
 * </ul>
 */
final class MemberUsers {
    static final int HELD_LEASES = 8;
    /** The time of an acquire that has failed, or has no response yet. */
    static final long NEVER = Long.MAX_VALUE;

    private static final LockOptions AT_ONCE = LockOptions.defaults().withTtl(Duration.ofSeconds(10));
    private static final LockOptions WAITING = AT_ONCE.waitingFor(Duration.ofSeconds(5));
    private static final int STEP_MILLIS = 50;

    private final Vertx vertx;
    private final LiveMember member;
    private final HandOverCheck check;
    private final List<CarabinerClient> clients = new ArrayList<>();
    private final List<Lease> held = new ArrayList<>();
    private final ConcurrentNavigableMap<Long, Long> tookNanosByStart = new ConcurrentSkipListMap<>();
    private final AtomicInteger rounds = new AtomicInteger();
    private volatile boolean stopped;

    /** Returns when the bystander has its leases. */
    MemberUsers(Vertx vertx, LiveMember member, HandOverCheck check) {
        this.vertx = vertx;
        this.member = member;
        this.check = check;
        Locks bystander = connect();
        for (int i = 0; i < HELD_LEASES; i++) {
            Lease lease = bystander.acquire("held/" + member + "/" + i, WAITING).await();
            check.granted(lease);
            held.add(lease);
        }
    }

    /** Starts the timer and the rival. */
    void start(MemberUsers next) {
        time(connect());
        compete(connect(), next);
    }

    /** The median time of the timer's acquires that began in this span of {@link System#nanoTime}. */
    long medianNanos(long fromNanos, long untilNanos) {
        Spread times = Spread.of(tookNanosByStart.subMap(fromNanos, untilNanos).values());
        return times.count() == 0 ? NEVER : times.medianNanos();
    }

    /** Counts the bystander's lost leases. A renewal finds those of which it has not heard yet. */
    long lostLeases() {
        return held.stream()
                .filter(lease -> lease.renew().map(false).otherwise(true).await())
                .count();
    }

    /** Ends the applications, and frees their locks. */
    void stop() {
        stopped = true;
        held.forEach(lease -> lease.release().otherwiseEmpty().await());
        clients.forEach(client -> client.close().await());
    }

    private Locks connect() {
        CarabinerClient client =
                CarabinerClient.connect(vertx, member.address().http()).await();
        clients.add(client);
        return client.locks();
    }

    private void time(Locks locks) {
        vertx.setPeriodic(STEP_MILLIS, timer -> {
            if (stopped) {
                vertx.cancelTimer(timer);
                return;
            }
            long startNanos = System.nanoTime();
            tookNanosByStart.put(startNanos, NEVER);
            locks.acquire("free/" + member + "/" + startNanos, WAITING)
                    .onSuccess(lease -> tookNanosByStart.put(startNanos, System.nanoTime() - startNanos))
                    .onSuccess(lease -> {
                        var _ = lease.release(); // If it fails, the lease expires.
                    });
        });
    }

    private void compete(Locks locks, MemberUsers next) {
        if (!stopped) {
            String taken = next.held.get(rounds.getAndIncrement() % HELD_LEASES).lock();
            hold(locks, taken, AT_ONCE)
                    .eventually(() -> hold(locks, "wanted", WAITING))
                    .onComplete(outcome -> vertx.setTimer(STEP_MILLIS, timer -> compete(locks, next)));
        }
    }

    private Future<Void> hold(Locks locks, String lock, LockOptions options) {
        return locks.acquire(lock, options).compose(lease -> {
            check.granted(lease);
            return vertx.timer(STEP_MILLIS).compose(over -> lease.release());
        });
    }
}
