package dev.carabiner.shedlock;

import dev.carabiner.LockException;
import dev.carabiner.internal.base.text.DurationText;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns {@code lockAtMostFor} into a time to live that the members accept. Their refusal names the bounds. */
final class JobTtl {
    private static final Pattern BOUNDS =
            Pattern.compile("ttl: \\d+ \\(expected: [^()]* (\\d{1,18}) to (\\d{1,18})\\)$");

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
            Matcher bounds = BOUNDS.matcher(String.valueOf(refused.getMessage()));
            if (!bounds.find()) {
                throw refused;
            }
            Duration least = Duration.ofMillis(Long.parseLong(bounds.group(1)));
            if (asked.compareTo(least) < 0) {
                return request.send(least);
            }
            Duration most = Duration.ofMillis(Long.parseLong(bounds.group(2)));
            throw new LockException(
                    refused.code(),
                    "lockAtMostFor: " + DurationText.format(asked) + " (expected: at most " + DurationText.format(most)
                            + ", the members' locks.ttl.max)");
        }
    }
}
