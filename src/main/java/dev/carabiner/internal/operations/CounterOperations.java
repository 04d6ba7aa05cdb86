package dev.carabiner.internal.operations;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.ports.CounterTable;
import dev.carabiner.internal.protocol.CounterArgs;
import dev.carabiner.internal.protocol.LockFailures;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.function.Function;

/** The operations on counters. A change fails with {@code unavailable} or {@code too_many} only if it was not applied. */
final class CounterOperations {
    /** Each operation is an entry of the Raft log, behind which the writes of locks must wait. */
    static final int IN_FLIGHT_LIMIT = 4_096;

    private final CounterTable table;

    // Owned by the coordination context.
    private int inFlight;

    CounterOperations(CounterTable table) {
        this.table = table;
    }

    Future<JsonObject> get(CounterArgs args) {
        return count(
                        args,
                        why -> LockFailures.unavailable(
                                "counter " + args.counter() + ": no response (expected: a response from a quorum)"))
                .map(value -> JsonObject.of("value", value));
    }

    Future<JsonObject> add(CounterArgs args) {
        return count(args, CounterArgs::outcomeUnknown).map(value -> JsonObject.of("value", value));
    }

    Future<JsonObject> compareAndSet(CounterArgs args) {
        return count(args, CounterArgs::outcomeUnknown).map(written -> JsonObject.of("set", written == 1));
    }

    private Future<Long> count(CounterArgs args, Function<String, OperationFailure> ifUnknown) {
        if (inFlight >= IN_FLIGHT_LIMIT) {
            return Future.failedFuture(LockFailures.saturated("counter operations at this member: " + (inFlight + 1)
                    + " (expected: at most " + IN_FLIGHT_LIMIT + " at once)"));
        }
        Future<Long> outcome = table.count(args.counter(), args.expected(), args.value());
        inFlight++;
        return outcome.andThen(done -> inFlight--).recover(failure -> {
            String why = String.valueOf(failure.getMessage());
            return Future.failedFuture(
                    switch (table.kindOf(failure)) {
                        case NOT_APPLIED -> LockFailures.unavailable(why);
                        case FULL -> new OperationFailure(ErrorCode.TOO_MANY, why);
                        case UNKNOWN -> ifUnknown.apply(why);
                    });
        });
    }
}
