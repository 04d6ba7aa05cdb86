package dev.carabiner;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends requests to a member through one of its gateways; an error arrives as a {@link Refused}.
 */
public interface TestClient {
    /** The failures of an event bus request to a member that has just closed its gateways. */
    Set<ReplyFailure> MISSED = Set.of(ReplyFailure.NO_HANDLERS, ReplyFailure.ERROR);

    Future<JsonObject> call(String op, JsonObject args);

    /** Blocks the test until the answer is here; repeats the request like {@link #insist}. */
    @CanIgnoreReturnValue
    default JsonObject ask(String op, JsonObject args) throws TimeoutException {
        return insist(op, args).await(90, TimeUnit.SECONDS);
    }

    /**
     * Asks again with the same lease id while the answer is {@code unavailable}, as clients are
     * told to do. A member that is paused for two seconds is enough to cause that answer.
     */
    default Future<JsonObject> insist(String op, JsonObject args) {
        JsonObject named = op.equals("lock.acquire") && !args.containsKey("leaseId")
                ? args.copy().put("leaseId", UUID.randomUUID().toString())
                : args;
        Promise<JsonObject> answer = Promise.promise();
        insist(op, named, System.nanoTime() + TimeUnit.SECONDS.toNanos(60), answer);
        return answer.future();
    }

    /** Do not compose one future: if a member refuses for seconds, the chain grows too deep. */
    private void insist(String op, JsonObject args, long untilNanos, Promise<JsonObject> answer) {
        call(op, args).onComplete(outcome -> {
            if (outcome.succeeded()) {
                answer.complete(outcome.result());
            } else if (isUnavailable(outcome.cause()) && System.nanoTime() - untilNanos < 0) {
                insist(op, args, untilNanos, answer);
            } else {
                answer.fail(outcome.cause());
            }
        });
    }

    /** Whether the answer says that the outcome is unknown and the request may be repeated. */
    static boolean isUnavailable(Throwable failure) {
        return (failure instanceof Refused refused && refused.code.equals(ErrorCode.UNAVAILABLE.label()))
                || (failure instanceof ReplyException reply
                        && (reply.failureCode() == ErrorCode.UNAVAILABLE.status()
                                || MISSED.contains(reply.failureType())));
    }

    /** An error answer with one of the documented codes. */
    final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public final int status;
        public final String code;

        public Refused(int status, String code) {
            super(status + " " + code, null, false, false);
            this.status = status;
            this.code = code;
        }
    }

    /**
     * Uses the event bus like a verticle on that member. The first member that gets the
     * request answers.
     */
    static TestClient bus(Carabiner member) {
        return (op, args) -> {
            JsonObject body = new JsonObject().put("op", op).put("args", args);
            DeliveryOptions options =
                    new DeliveryOptions().setSendTimeout(80_000).addHeader("timeout", "80000");
            return member.vertx()
                    .eventBus()
                    .<JsonObject>request("carabiner", body, options)
                    .map(reply -> reply.body());
        };
    }
}
