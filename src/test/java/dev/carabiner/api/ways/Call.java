package dev.carabiner.api.ways;

import static dev.carabiner.cluster.TestCluster.TIMEOUT;
import static dev.carabiner.cluster.TestCluster.awaitUntil;

import dev.carabiner.LockException;
import dev.carabiner.OperationFailure;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** One acquire through a driver, on a thread of its own. After a grant, it holds the locks until it is closed. */
final class Call implements AutoCloseable {
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private final CompletableFuture<Outcome> end = new CompletableFuture<>();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final List<String> locks;
    private final Thread thread;

    // Written by the thread of the call, before it completes the outcome.
    private volatile Callable<Boolean> isLost = () -> false;
    private volatile long answeredNanos;

    Call(Callable<Driver> driver, List<String> locks, Wait wait) {
        this.locks = locks;
        thread = new Thread(() -> run(driver, wait), locks.get(0));
        thread.setDaemon(true);
        thread.start();
    }

    String lock() {
        return locks.get(0);
    }

    /** Waits for the answer. Fails if there is none, or if the way's manual does not list it. */
    Outcome outcome() throws Exception {
        return outcome.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    long answeredNanos() throws Exception {
        var _ = outcome();
        return answeredNanos;
    }

    boolean isLost() throws Exception {
        return isLost.call();
    }

    void cancel() {
        thread.interrupt();
    }

    /** Ends the work, and returns what its caller sees then. */
    Outcome finish() throws Exception {
        close();
        return end.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Releases the locks, or ends the wait. */
    @Override
    public void close() {
        closed.complete(true);
        if (!outcome.isDone()) {
            cancel();
        }
        awaitUntil("the end of the call for " + locks, () -> !thread.isAlive());
    }

    private void run(Callable<Driver> driver, Wait wait) {
        try {
            driver.call().withLocks(locks, wait, lost -> {
                isLost = lost;
                answer(Outcome.GRANTED);
                closed.join();
            });
            answer(Outcome.RELEASED);
        } catch (Exception failure) {
            System.out.println(lock() + ": " + failure);
            fail(failure instanceof ExecutionException && failure.getCause() != null ? failure.getCause() : failure);
        }
    }

    private void fail(Throwable failure) {
        try {
            if (failure instanceof InterruptedException) {
                answer(Outcome.CANCELLED);
            } else if (failure instanceof LockException refusal) {
                answer(Outcome.of(refusal.code()));
            } else if (failure instanceof OperationFailure refusal) {
                answer(Outcome.of(refusal.code().label()));
            }
        } catch (IllegalArgumentException unknownCode) {
            failure.addSuppressed(unknownCode);
        }
        outcome.completeExceptionally(failure);
        end.completeExceptionally(failure);
    }

    private void answer(Outcome answer) {
        if (!outcome.isDone()) {
            answeredNanos = System.nanoTime();
            outcome.complete(answer);
        } else {
            end.complete(answer);
        }
    }
}
