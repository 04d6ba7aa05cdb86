package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The arguments of {@code lock.renewAll}.
 *
 * @param timeout how long the member waits for the owners
 */
public record RenewAllArgs(List<LeaseArgs> leases, Duration timeout) {
    /** The most leases in one request. */
    public static final int LEASE_LIMIT = 1_000;

    private static final String EXPECTED = "a list of 1 to " + LEASE_LIMIT + " leases";

    public RenewAllArgs {
        leases = List.copyOf(leases);
    }

    /**
     * Parses the arguments strictly.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static RenewAllArgs parse(JsonObject json) {
        Arguments args = Arguments.of(json, "leases", RenewalTimeout.FIELD);
        JsonArray values = args.array("leases", EXPECTED);
        if (values.isEmpty() || values.size() > LEASE_LIMIT) {
            throw BadRequests.because("leases", values.size() + " values", EXPECTED);
        }
        List<LeaseArgs> leases = new ArrayList<>(values.size());
        for (int i = 0; i < values.size(); i++) {
            if (!(values.getValue(i) instanceof JsonObject lease)) {
                throw BadRequests.of("leases[" + i + "]", values.getValue(i), "an object with lock, leaseId and token");
            }
            try {
                leases.add(LeaseArgs.parse(lease));
            } catch (OperationFailure refused) {
                throw BadRequests.within("leases[" + i + "]", refused);
            }
        }
        return new RenewAllArgs(leases, RenewalTimeout.parse(args));
    }
}
