package dev.carabiner.bench.member;

import dev.carabiner.LockOptions;
import dev.carabiner.Locks;
import dev.carabiner.bench.driver.Locker;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;

/** The {@link Locker} for each {@link Api}. All are ready to wait, as those of the yardsticks are. */
final class Lockers {
    private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(1);
    static final LockOptions WAITING = LockOptions.defaults().waitingFor(WAIT_TIMEOUT);

    private Lockers() {}

    static Locker of(Locks locks) {
        return name -> locks.acquire(name, WAITING).map(lease -> lease::release);
    }

    static Locker withLock(Locks locks, boolean inBackground) {
        LockOptions options = inBackground ? WAITING.releasingInBackground() : WAITING;
        return new Locker() {
            @Override
            public Future<Held> acquire(String name) {
                return of(locks).acquire(name);
            }

            @Override
            public Future<?> cycle(String name) {
                return locks.withLock(name, options, lease -> Future.succeededFuture());
            }
        };
    }

    static Locker ofSharedData(Vertx vertx) {
        return name -> vertx.sharedData()
                .getLockWithTimeout(name, WAIT_TIMEOUT.toMillis())
                .map(lock -> () -> {
                    lock.release();
                    return Future.succeededFuture();
                });
    }

    static Locker of(HttpLocks http) {
        Buffer acquire = JsonObject.of("wait", WAIT_TIMEOUT.toMillis()).toBuffer();
        return name -> http.post(name, "acquire", acquire).map(granted -> {
            Buffer release = JsonObject.of("leaseId", granted.toJsonObject().getString("leaseId"))
                    .toBuffer();
            return () -> http.post(name, "release", release);
        });
    }
}
