package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;

/**
 * The arguments of {@code lock.renew}.
 *
 * @param token of the grant that the request refers to; empty: the newest grant of that lease id
 * @param ttl the new time to live; empty: unchanged
 * @param timeout how long the member waits for the owner
 */
public record RenewArgs(
        LockName lock, LeaseId leaseId, Optional<FencingToken> token, Optional<Duration> ttl, Duration timeout) {
    public RenewArgs(LockName lock, LeaseId leaseId, Optional<FencingToken> token, Optional<Duration> ttl) {
        this(lock, leaseId, token, ttl, RenewalTimeout.DEFAULT);
    }

    /**
     * Parses the arguments strictly.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static RenewArgs parse(JsonObject json, LockBounds bounds) {
        Arguments args = Arguments.of(json, "lock", "leaseId", "token", "ttl", RenewalTimeout.FIELD);
        return new RenewArgs(
                args.lock(),
                args.leaseId(),
                args.token(),
                args.millis("ttl", bounds.ttlMin(), bounds.ttlMax()),
                RenewalTimeout.parse(args));
    }
}
