package dev.carabiner.bench.member;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Performs many operations, some hundred at a time. */
final class InFlight {
    private static final int LIMIT = 250;

    private InFlight() {}

    /** Performs the operations from 0 to {@code count - 1}. Begins no more once one has failed. */
    static Future<Void> forEach(int count, IntFunction<Future<?>> operation) {
        Promise<Void> done = Promise.promise();
        from(0, count, operation, done);
        return done.future();
    }

    // Nested futures would complete each other in the end, which overflows the stack.
    private static void from(int first, int count, IntFunction<Future<?>> operation, Promise<Void> done) {
        if (first >= count) {
            done.complete();
            return;
        }
        Future.join(IntStream.range(first, Math.min(count, first + LIMIT))
                        .mapToObj(operation)
                        .toList())
                .onSuccess(all -> from(first + LIMIT, count, operation, done))
                .onFailure(done::fail);
    }
}
