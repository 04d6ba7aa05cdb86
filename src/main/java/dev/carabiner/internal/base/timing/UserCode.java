package dev.carabiner.internal.base.timing;

import io.vertx.core.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls code of the application, which may throw anything, or return null in place of a future. */
public final class UserCode {
    private UserCode() {}

    /** Never throws. {@code what} names the code in the failure for a null. */
    @SuppressWarnings("unchecked") // A future only gives its value.
    public static <T> Future<T> call(String what, Supplier<? extends @Nullable Future<? extends T>> code) {
        try {
            Future<T> result = (Future<T>) code.get();
            return result == null
                    ? Future.failedFuture(new IllegalStateException(what + " returned null (expected: a future)"))
                    : result;
        } catch (Throwable thrown) { // Future.await() and other languages throw checked exceptions too.
            return Future.failedFuture(thrown);
        }
    }
}
