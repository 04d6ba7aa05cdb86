package dev.carabiner.internal.tools.demo;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** Holds the lock of the workers until all of them wait for it. */
final class LockQueue {
    private static final String LEASE_ID = "demo/start";
    private static final long TTL_MILLIS = 10_000;
    private static final long POLL_INTERVAL_MILLIS = 10;
    private static final int POLL_LIMIT = 500;

    private final Worker worker;

    /** @param worker the worker whose gateway this uses */
    LockQueue(Worker worker) {
        this.worker = worker;
    }

    Future<Void> hold() {
        JsonObject args = lock().put("leaseId", LEASE_ID).put("ttl", TTL_MILLIS).put("wait", TTL_MILLIS);
        return worker.call("lock.acquire", args.put("holder", "demo")).mapEmpty();
    }

    /**
     * Completes when the owner of the lock has so many waits in its queue, or after some seconds.
     */
    Future<Void> awaitLength(int length) {
        return awaitLength(length, POLL_LIMIT);
    }

    private Future<Void> awaitLength(int length, int polls) {
        return worker.call("lock.get", lock())
                .map(found -> found.getInteger("waiting") >= length)
                .otherwise(false) // The owner may not respond for a moment.
                .compose(reached -> reached || polls == 0
                        ? Future.succeededFuture()
                        : worker.pause(POLL_INTERVAL_MILLIS).compose(paused -> awaitLength(length, polls - 1)));
    }

    /** Lets the workers begin. */
    Future<Void> open() {
        return worker.call("lock.release", lock().put("leaseId", LEASE_ID)).mapEmpty();
    }

    private static JsonObject lock() {
        return new JsonObject().put("lock", Worker.LOCK);
    }
}
