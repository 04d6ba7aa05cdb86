package dev.carabiner.build;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A process or a member that a test needs did not start in time. A busy machine can cause that, so the
 * test may pass on a retry. Do not throw it where the start is what is tested, as after a fault.
 */
public final class StartTimeout extends AssertionError {
    private static final long serialVersionUID = 1L;

    public StartTimeout(String message) {
        super(message);
    }

    /** Returns {@code start} once it has succeeded or failed; not for Vert.x threads. */
    public static <T> Future<T> bound(Future<T> start, Duration timeout) {
        CountDownLatch ended = new CountDownLatch(1);
        start.onComplete(outcome -> ended.countDown());
        try {
            if (!ended.await(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new StartTimeout("a member did not start within " + timeout);
            }
            return start;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", interrupted);
        }
    }
}
