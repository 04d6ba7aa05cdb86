package dev.carabiner.internal.member;

import dev.carabiner.internal.lock.shareddata.QueueingLockProvider;
import dev.carabiner.internal.lock.shareddata.SharedDataLocks;
import dev.carabiner.internal.ports.LockProvider;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;
import java.util.Optional;

/**
 * Provides locks to an application that only named the cluster manager. Its member joins the ring
 * when the application asks for the first lock. The {@link java.util.ServiceLoader} finds this
 * class; each instance serves one Vert.x.
 *
 * <p>The application's member joins the ring, as any member does, and does not merely ask the
 * members that are there: in a cluster of such applications there would be none to ask. A Vert.x
 * that never asks for a lock stays out of the ring. It serves nothing and forwards nothing, because
 * each member finds the owner of a lock by the ring and asks it directly.
 */
public final class LazyLockProvider implements LockProvider {
    private volatile Optional<QueueingLockProvider> locks = Optional.empty();
    /** The last attempt to join. */
    private volatile Optional<MemberService> member = Optional.empty();

    /** Creates the provider, for the {@link java.util.ServiceLoader}. Starts nothing. */
    public LazyLockProvider() {}

    @Override
    public void open(Vertx vertx) {
        locks = Optional.of(new QueueingLockProvider(vertx, () -> start(vertx), this::progress, this::depart));
    }

    @Override
    public Future<Lock> acquire(String name, Duration timeout) {
        return locks.orElseThrow().acquire(name, timeout);
    }

    private Future<SharedDataLocks> start(Vertx vertx) {
        MemberService attempt = MemberService.withoutGateways(vertx);
        member = Optional.of(attempt);
        return attempt.join(Optional.empty()).compose(in -> attempt.sharedDataLocks());
    }

    private String progress() {
        return member.map(MemberService::stateOfLocks).orElse("starting");
    }

    private Future<Void> depart() {
        return member.map(MemberService::depart).orElseGet(Future::succeededFuture);
    }

    @Override
    public Future<Void> leave() {
        return locks.map(QueueingLockProvider::leave).orElseGet(Future::succeededFuture);
    }
}
