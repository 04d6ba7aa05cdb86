package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * The arguments of {@code lock.downgrade} and {@code lock.cancel}: one lease of one lock.
 *
 * @param token of the grant that the request refers to; empty: the newest grant of that lease id
 */
public record LeaseArgs(LockName lock, LeaseId leaseId, Optional<FencingToken> token) {
    /**
     * Parses the arguments strictly.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static LeaseArgs parse(JsonObject json) {
        Arguments args = Arguments.of(json, "lock", "leaseId", "token");
        return new LeaseArgs(args.lock(), args.leaseId(), args.token());
    }
}
