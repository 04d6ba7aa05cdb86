package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonObject;
import java.time.Duration;

/**
 * The arguments of {@code lock.release}.
 *
 * @param after the minimum hold; zero frees the lock at once
 */
public record ReleaseArgs(LeaseArgs lease, Duration after) {
    /**
     * Parses the arguments strictly.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static ReleaseArgs parse(JsonObject json, LockBounds bounds) {
        Arguments args = Arguments.of(json, "lock", "leaseId", "token", "after");
        return new ReleaseArgs(
                new LeaseArgs(args.lock(), args.leaseId(), args.token()),
                args.millis("after", Duration.ZERO, bounds.ttlMax()).orElse(Duration.ZERO));
    }
}
