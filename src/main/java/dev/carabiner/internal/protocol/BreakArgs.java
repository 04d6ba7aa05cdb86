package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * The arguments of {@code lock.break}.
 *
 * @param leaseId the lease to break; empty: the leases of all holders
 * @param tokens of the leases to break; empty: of those that hold the lock when the request arrives
 * @param reason for people, may be empty
 */
public record BreakArgs(LockName lock, Optional<LeaseId> leaseId, List<FencingToken> tokens, String reason) {
    /** How many leases one request may name. */
    public static final int MAX_TOKENS = 1_000;

    public BreakArgs {
        tokens = List.copyOf(tokens);
    }

    /**
     * Parses the arguments strictly.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static BreakArgs parse(JsonObject json) {
        Arguments args = Arguments.of(json, "lock", "leaseId", "tokens", "reason");
        if (args.has("leaseId") && args.has("tokens")) {
            throw BadRequests.because("tokens", "given together with leaseId", "one of the two, or neither");
        }
        if (!args.has("leaseId") && !args.has("tokens")) {
            // A variable that was never set must not break every lease.
            args.refuseNull("leaseId", "the id of a lease; omit it to break all leases");
            args.refuseNull("tokens", "a list of fencing tokens; omit it to break all leases");
        }
        return new BreakArgs(
                args.lock(),
                args.optionalLeaseId(),
                args.tokens("tokens", MAX_TOKENS),
                args.label("reason").orElse(""));
    }
}
