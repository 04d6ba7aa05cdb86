package dev.carabiner.internal.membership;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.timing.Deadlines;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the ring register. All callers that request a read during one task share one read, which is
 * sent when that task has ended. So each caller gets a value that was read after its call. Reads do
 * not wait for each other: one lost response delays only its own callers.
 */
final class MembershipReads {
    /** The maximum number of reads in flight. Further reads fail at once. */
    static final int IN_FLIGHT_LIMIT = 64;

    private final Register register;
    private final Timers timers;
    private final Deadlines deadlines;
    private final MembershipSettings settings;
    private final Consumer<RingDescriptor> sink;

    // Owned by the membership context.
    private @Nullable Promise<Reading> next;
    private Timers.@Nullable Timer sending;
    private int inFlight;
    private boolean closed;
    private Reading latest;

    /**
     * A value of the register: its exact bytes (null: never written), and the descriptor that
     * they encode.
     */
    record Reading(@Nullable Buffer bytes, RingDescriptor descriptor) {}

    /**
     * @param sink gets every descriptor that is read, even if the response came too late for its
     *     callers
     */
    MembershipReads(
            MembershipPorts ports, Deadlines deadlines, MembershipSettings settings, Consumer<RingDescriptor> sink) {
        this.register = ports.register();
        this.timers = ports.timers();
        this.deadlines = deadlines;
        this.settings = settings;
        this.sink = sink;
        this.latest = new Reading(null, RingDescriptor.unwritten(settings.hash(), settings.virtualNodes()));
    }

    /**
     * Sends a read after this call. Fails with {@code unavailable} within five call timeouts, and
     * with {@link RingDescriptorException} if this release cannot read the value.
     */
    Future<Reading> fresh() {
        if (closed) {
            return Future.failedFuture(closed());
        }
        if (next == null) {
            if (inFlight >= IN_FLIGHT_LIMIT) {
                return Future.failedFuture(unavailable("ring register: " + inFlight
                        + " reads in flight (expected: fewer than " + IN_FLIGHT_LIMIT + ")"));
            }
            Promise<Reading> promise = Promise.promise();
            next = promise;
            sending = timers.after(Duration.ZERO, () -> send(promise));
        }
        return next.future();
    }

    void close() {
        closed = true;
        if (sending != null) {
            sending.cancel();
        }
        if (next != null) {
            next.tryFail(closed());
            next = null;
        }
    }

    /** The failure of the calls that are pending when the membership closes, and of later ones. */
    static OperationFailure closed() {
        return unavailable("ring register: the membership is closed");
    }

    private static OperationFailure unavailable(String message) {
        return new OperationFailure(ErrorCode.UNAVAILABLE, message);
    }

    private void send(Promise<Reading> promise) {
        next = null;
        sending = null;
        inFlight++;
        deadlines
                .hedged(
                        settings.callTimeout(),
                        "read of the ring register",
                        () -> register.read().map(this::take))
                .onComplete(outcome -> {
                    inFlight--;
                    if (outcome.succeeded()) {
                        promise.tryComplete(outcome.result());
                    } else {
                        promise.tryFail(outcome.cause());
                    }
                });
    }

    private Reading take(@Nullable Buffer bytes) {
        if (bytes != null) {
            // Nearly every read finds the same value as the last one.
            if (!bytes.equals(latest.bytes())) {
                latest = new Reading(bytes, RingDescriptor.from(bytes));
            }
            sink.accept(latest.descriptor());
            return latest;
        }
        return new Reading(null, RingDescriptor.unwritten(settings.hash(), settings.virtualNodes()));
    }
}
