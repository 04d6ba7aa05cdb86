package dev.carabiner.internal.gateway.http;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.AdmittedRequest;
import dev.carabiner.internal.gateway.limits.ClientKey;
import dev.carabiner.internal.gateway.limits.RenewalCharges;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.RenewalsAndReleases;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Counts {@link RenewalsAndReleases} over HTTP against the rate. The {@code RequestFilter} does not
 * count them.
 */
final class RequestCharge {
    private RequestCharge() {}

    /**
     * Makes a call, and reports its outcome to the rate limit. A renewal or release that needs a
     * token and gets none fails with {@code too_many} instead.
     */
    static Future<JsonObject> call(AdmittedRequest request, Op op, JsonObject args, Supplier<Future<JsonObject>> call) {
        if (request.rates().renewalCharges().isEmpty()) {
            return call.get();
        }
        RenewalCharges charges = request.rates().renewalCharges().get();
        ClientKey client = request.sender().key();
        if (op == Op.LOCK_ACQUIRE) {
            return call.get().onSuccess(grant -> charges.granted(client, grant, System.nanoTime()));
        }
        if (!RenewalsAndReleases.includes(op.label())) {
            return call.get();
        }
        RenewalCharges.Item item = RenewalCharges.Item.of(client, op.label(), args);
        boolean passes = charges.tryPass(item, System.nanoTime());
        Optional<Throwable> refusal = passes ? Optional.empty() : take(request);
        return refusal.isPresent()
                ? Future.failedFuture(refusal.get())
                : call.get().onComplete(done -> charges.settle(item, passes ? 0 : 1, done, System.nanoTime()));
    }

    /**
     * Counts a renewal or release that was refused before it became a call, and returns the failure
     * to respond with.
     */
    static Throwable refused(AdmittedRequest request, Op op, Throwable cause) {
        return RenewalsAndReleases.includes(op.label()) ? take(request).orElse(cause) : cause;
    }

    private static Optional<Throwable> take(AdmittedRequest request) {
        try {
            request.rates().take(request.sender().key(), System.nanoTime());
            return Optional.empty();
        } catch (OperationFailure tooMany) {
            return Optional.of(tooMany);
        }
    }
}
