package dev.carabiner.bench.member;

import dev.carabiner.Carabiner;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;

/** Many callers that wait for one lock. Each releases it as soon as it has it. */
final class LongQueue {
    private static final LockOptions PATIENT = LockOptions.defaults().waitingFor(Duration.ofMinutes(30));
    private static final int ARRIVAL_LIMIT = 1_000;
    private static final long POLL_INTERVAL_MILLIS = 5;

    private final Carabiner member;
    /** One for all callers, so that the bench itself keeps nothing for a wait. */
    private final Completable<Lease> onGrant = this::granted;

    // Owned by the context of the callers.
    private Future<Lease> first = Future.failedFuture("no queue");
    private Promise<Void> served = Promise.promise();
    private int waiting;

    LongQueue(Carabiner member) {
        this.member = member;
    }

    /** Takes the lock, and completes when its owner has so many waits. */
    Future<Void> form(String lock, int count) {
        HttpLocks http = HttpLocks.at(member.vertx(), member.http());
        Promise<Void> formed = Promise.promise();
        served = Promise.promise();
        served.future().onFailure(formed::tryFail);
        first = member.locks().acquire(lock, PATIENT);
        first.onSuccess(held -> grow(http, lock, count, formed)).onFailure(formed::tryFail);
        return formed.future().eventually(() -> http.client().close());
    }

    /** Releases the lock, and returns how long it took until all callers had had it. */
    Future<Duration> grantAll() {
        long begunNanos = System.nanoTime();
        return first.compose(Lease::release)
                .compose(released -> served.future())
                .map(all -> Duration.ofNanos(System.nanoTime() - begunNanos));
    }

    private void grow(HttpLocks http, String lock, int count, Promise<Void> formed) {
        member.vertx()
                .timer(POLL_INTERVAL_MILLIS)
                .compose(later -> http.waiting(lock))
                .onFailure(formed::tryFail)
                .onSuccess(atOwner -> {
                    if (atOwner >= count || formed.future().isComplete()) {
                        formed.tryComplete();
                        return;
                    }
                    while (waiting < Math.min(count, atOwner + ARRIVAL_LIMIT)) {
                        waiting++;
                        member.locks().acquire(lock, PATIENT).onComplete(onGrant);
                    }
                    grow(http, lock, count, formed);
                });
    }

    private void granted(Lease lease, Throwable failure) {
        if (failure != null) {
            served.tryFail(failure);
            return;
        }
        lease.release().onFailure(served::tryFail).onSuccess(released -> {
            if (--waiting == 0) {
                served.tryComplete();
            }
        });
    }
}
