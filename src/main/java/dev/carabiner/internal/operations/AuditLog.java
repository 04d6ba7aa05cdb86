package dev.carabiner.internal.operations;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.protocol.LogValues;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Logs the operations with which an operator affects other callers: one line for each
 * {@code lock.break}, {@code members.drain} and {@code cluster.beginAnew}, even if it is refused.
 * The logger has its own name, {@value #NAME}, so that its lines can be stored apart and longer.
 *
 * <p>Each line names the subject, its gateway and address, the arguments and the outcome, as
 * {@code name=value}. Values are JSON, so text from a caller cannot add a line or a value.
 */
final class AuditLog {
    static final String NAME = "dev.carabiner.audit";

    private static final Logger LOG = System.getLogger(NAME);

    /** The audited operations, each with the arguments that are logged. */
    private static final Map<Op, List<String>> AUDITED_FIELDS = Map.of(
            Op.LOCK_BREAK,
            List.of("lock", "leaseId", "tokens", "reason"),
            Op.MEMBERS_DRAIN,
            List.of("name"),
            Op.CLUSTER_BEGIN_ANEW,
            List.of("member", "reason"));

    private AuditLog() {}

    /** Runs an operation, and logs its outcome if the operation is audited. */
    static Future<JsonObject> audit(Caller caller, Op op, JsonObject args, Supplier<Future<JsonObject>> operation) {
        if (!AUDITED_FIELDS.containsKey(op)) {
            return operation.get();
        }
        String requestLine = line(caller, op, args); // Built first: the caller may change its arguments later.
        Future<JsonObject> done;
        try {
            done = operation.get();
        } catch (RuntimeException refused) {
            done = Future.failedFuture(refused);
        }
        return done.onComplete(outcome -> LOG.log(
                outcome.succeeded() ? Level.INFO : Level.WARNING,
                requestLine + " result=" + LogValues.quote(result(outcome))));
    }

    static String line(Caller caller, Op op, JsonObject args) {
        StringBuilder line = new StringBuilder(op.label())
                .append(" by=")
                .append(LogValues.quote(caller.subject()))
                .append(" from=")
                .append(LogValues.quote(caller.from()));
        for (String field : AUDITED_FIELDS.getOrDefault(op, List.of())) {
            if (args.containsKey(field)) {
                line.append(' ')
                        .append(field)
                        .append('=')
                        .append(LogValues.quote(String.valueOf(args.getValue(field))));
            }
        }
        return line.toString();
    }

    private static String result(AsyncResult<JsonObject> outcome) {
        if (outcome.succeeded()) {
            return outcome.result().containsKey("broken")
                    ? "broken " + outcome.result().getJsonArray("broken").size()
                    : "done";
        }
        return outcome.cause() instanceof OperationFailure failure
                ? failure.code().label() + ": " + failure.getMessage()
                : "internal";
    }
}
