package dev.carabiner.shedlock;

import dev.carabiner.LockException;
import dev.carabiner.internal.base.text.DurationText;
import dev.carabiner.internal.protocol.ErrorDetails;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Turns {@code lockAtMostFor} into a time to live that the members accept. Their refusal names the bounds. */
final class JobTtl {
    private JobTtl() {}

    interface Request<T> {
        T send(Duration ttl) throws InterruptedException;
    }

    /** Sends a request, and once more with {@code locks.ttl.min} if the time was too short. */
    static <T> T within(Duration lockAtMostFor, Request<T> request) throws InterruptedException {
        Duration asked = Duration.ofMillis(Math.max(1, TimeUnit.MILLISECONDS.convert(lockAtMostFor)));
        try {
            return request.send(asked);
        } catch (LockException refused) {
            ErrorDetails details = ErrorDetails.of(refused);
            Duration least = Duration.ofMillis(details.min("ttl").orElseThrow(() -> refused));
            if (asked.compareTo(least) < 0) {
                return request.send(least);
            }
            Duration most = Duration.ofMillis(details.max("ttl").orElseThrow(() -> refused));
            throw new LockException(
                    refused.code(),
                    "lockAtMostFor: " + DurationText.format(asked) + " (expected: at most " + DurationText.format(most)
                            + ", the members' locks.ttl.max)");
        }
    }
}
