package dev.carabiner.campaigns.crowd;

import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.OperationFailure;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts what becomes of the calls and leases of an application. May be used from any thread. */
final class Tally {
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger served = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();
    private final Map<String, Integer> failures = new ConcurrentHashMap<>();
    private final Queue<Lease> held = new ConcurrentLinkedQueue<>();
    private volatile long lastOutcomeNanos = System.nanoTime();

    /** Counts a call, and logs the first failure with each code. */
    void count(Future<?> call) {
        open.incrementAndGet();
        call.onComplete(outcome -> {
            if (outcome.succeeded()) {
                served.incrementAndGet();
            } else if (failures.merge(code(outcome.cause()), 1, Integer::sum) == 1) {
                System.err.println(Instant.now() + " first of its code: " + outcome.cause());
            }
            lastOutcomeNanos = System.nanoTime();
            open.decrementAndGet();
        });
    }

    /** Counts the lease if it is ever lost. */
    Lease watch(Lease lease) {
        lease.lost().onSuccess(how -> countLoss(lease.lock() + " " + how));
        return lease;
    }

    /** Watches a lease that is never released. */
    Lease hold(Lease lease) {
        held.add(watch(lease));
        return lease;
    }

    void countLoss(String which) {
        if (lost.incrementAndGet() == 1) {
            System.err.println(Instant.now() + " first loss: " + which);
        }
    }

    int open() {
        return open.get();
    }

    Duration sinceLastOutcome() {
        return Duration.ofNanos(System.nanoTime() - lastOutcomeNanos);
    }

    /** Waits until each held lease is lost, or renewed by a request that was sent after this call. */
    void awaitRenewals(Duration ttl) throws InterruptedException {
        long beyondNanos = System.nanoTime() + ttl.toNanos();
        for (Lease lease : held) {
            Application.awaitUntil(() -> lease.lost().isComplete()
                    || (System.nanoTime() + lease.remaining().toNanos() - beyondNanos > 0 && lease.isHeld()));
        }
    }

    /** Returns the time that is left to the held lease that ends first. */
    Duration leastRemaining() {
        return held.stream().map(Lease::remaining).min(Duration::compareTo).orElseThrow();
    }

    JsonObject toJson() {
        return JsonObject.of("open", open.get(), "served", served.get(), "lost", lost.get())
                .put("failures", new JsonObject(new TreeMap<String, Object>(failures)));
    }

    static String code(Throwable failure) {
        return switch (failure) {
            case LockException known -> known.code();
            case OperationFailure known -> known.code().label();
            case ReplyException reply ->
                reply.failureCode() < 0
                        ? reply.failureType().name()
                        : String.valueOf(reply.getMessage()).split(":", 2)[0];
            default -> failure.getClass().getSimpleName();
        };
    }
}
