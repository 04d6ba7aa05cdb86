package dev.carabiner.internal.protocol;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The result of {@code lock.renewAll}. As JSON it lists only the leases that differ from the first
 * one that was renewed.
 *
 * @param outcomes for each lease its time to live in milliseconds, or why it was not renewed
 */
public record RenewedAll(List<Outcome> outcomes) {
    /** The outcome for one lease. */
    public sealed interface Outcome {}

    /** The lease was renewed, with this time to live. */
    public record Succeeded(long ttlMillis) implements Outcome {}

    /** The lease was not renewed, or that is not known. */
    public record Failed(OperationFailure why) implements Outcome {}

    public RenewedAll {
        outcomes = List.copyOf(outcomes);
    }

    /** Whether the outcome for each lease is {@code unavailable}. */
    public boolean isUnavailable() {
        return outcomes.stream()
                .allMatch(one -> one instanceof Failed failed && failed.why().code() == ErrorCode.UNAVAILABLE);
    }

    /**
     * Returns the response to these arguments.
     *
     * @throws OperationFailure {@code unavailable} if that is the outcome for each lease. A client
     *     may then try another member
     */
    public JsonObject toJson(RenewAllArgs args) {
        if (isUnavailable()) {
            throw ((Failed) outcomes.get(0)).why();
        }
        Optional<Succeeded> usual = outcomes.stream()
                .filter(Succeeded.class::isInstance)
                .map(Succeeded.class::cast)
                .findFirst();
        JsonArray others = new JsonArray();
        JsonArray failures = new JsonArray();
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i) instanceof Failed failed) {
                failures.add(entry(args, i).put("error", failed.why().toJson()));
            } else if (outcomes.get(i) instanceof Succeeded renewed
                    && renewed.ttlMillis() != usual.orElseThrow().ttlMillis()) {
                others.add(entry(args, i).put("ttl", renewed.ttlMillis()));
            }
        }
        JsonObject json = new JsonObject().put("renewed", outcomes.size() - failures.size());
        usual.ifPresent(renewed -> json.put("ttl", renewed.ttlMillis()));
        return json.put("otherTtl", others).put("failed", failures);
    }

    private static JsonObject entry(RenewAllArgs args, int index) {
        LeaseArgs lease = args.leases().get(index);
        return JsonObject.of(
                "index",
                index,
                "lock",
                lease.lock().value(),
                "leaseId",
                lease.leaseId().value());
    }

    /** Reads the response to a request for {@code count} leases. */
    public static RenewedAll parse(JsonObject json, int count) {
        List<Outcome> outcomes = new ArrayList<>(Collections.nCopies(count, new Succeeded(json.getLong("ttl", 0L))));
        for (Object item : json.getJsonArray("otherTtl")) {
            JsonObject other = (JsonObject) item;
            outcomes.set(other.getInteger("index"), new Succeeded(other.getLong("ttl")));
        }
        for (Object item : json.getJsonArray("failed")) {
            JsonObject failed = (JsonObject) item;
            JsonObject error = failed.getJsonObject("error");
            ErrorCode code = Arrays.stream(ErrorCode.values())
                    .filter(known -> known.label().equals(error.getString("code")))
                    .findFirst()
                    .orElse(ErrorCode.INTERNAL);
            outcomes.set(
                    failed.getInteger("index"), new Failed(new OperationFailure(code, error.getString("message"))));
        }
        return new RenewedAll(outcomes);
    }
}
