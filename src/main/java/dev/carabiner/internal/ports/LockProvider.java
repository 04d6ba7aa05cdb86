package dev.carabiner.internal.ports;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;

/**
 * Serves {@code vertx.sharedData().getLock}. It is a port so that the cluster manager does not
 * depend on the lock service, which implements it. An application that starts the lock service
 * itself passes its provider in. Otherwise the first request for a lock finds one through the
 * {@link java.util.ServiceLoader}.
 */
public interface LockProvider {
    /**
     * Names the Vert.x to serve. Called once, before any other method, on a provider that the
     * service loader found. Starts nothing.
     */
    default void open(Vertx vertx) {}

    /**
     * Acquires a lock. Called on the caller's context, and by many callers at the same time; must
     * not block.
     *
     * @param timeout how long to wait; zero: take the lock only if it is free
     * @return the lock, or a failure after the timeout; the provider defines what
     *     {@link Lock#release} does
     */
    Future<Lock> acquire(String name, Duration timeout);

    /**
     * Takes the lock service of this member out of the cluster, gracefully if possible. Called
     * before Hazelcast leaves. Idempotent.
     *
     * @return completes when the service has left, after some seconds at most; never fails
     */
    default Future<Void> leave() {
        return Future.succeededFuture();
    }
}
