package dev.carabiner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.cluster.TestCluster;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** A call that blocks, on a thread of its own. */
public record BlockingCall<T>(Thread thread, FutureTask<T> task) {
    public static <T> BlockingCall<T> start(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread = new Thread(task, "blocking-call");
        thread.setDaemon(true);
        thread.start();
        return new BlockingCall<>(thread, task);
    }

    /** Asserts that a call throws a {@link LockException} with this code, and with the stack of its caller. */
    public static void assertFails(String code, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(LockException.class, failure -> {
            assertThat(failure.code()).as(failure.getMessage()).isEqualTo(code);
            assertThat(failure.getStackTrace())
                    .anyMatch(frame -> frame.getClassName().endsWith("IT"));
        });
    }

    /** Waits within a bound, and returns or throws what the call did. */
    public T result() throws Exception {
        try {
            return task.get(TestCluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Exception thrown ? thrown : failed;
        }
    }
}
