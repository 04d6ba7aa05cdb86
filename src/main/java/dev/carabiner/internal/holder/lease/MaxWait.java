package dev.carabiner.internal.holder.lease;

import dev.carabiner.internal.protocol.ErrorDetails;
import java.time.Duration;

/**
 * The longest wait that the service accepts in one request. The holder splits longer waits. It
 * learns a lower limit when the service refuses a wait as too long.
 */
public final class MaxWait {
    private static final Duration MIN_WAIT = Duration.ofSeconds(1);
    /** How long before its end the holder prolongs a wait: enough to replace a lost connection. */
    private static final Duration PROLONG_LEAD_TIME = Duration.ofSeconds(10);

    // Owned by the holder's context.
    private Duration longest;

    public MaxWait(Duration longest) {
        this.longest = longest;
    }

    Duration longest() {
        return longest;
    }

    /**
     * Lowers the limit if the service refused a wait as too long.
     *
     * @return whether the holder should retry, with a shorter wait
     */
    boolean lower(Duration refused, ErrorDetails details) {
        if (!details.isAbout("wait") || refused.compareTo(MIN_WAIT) <= 0) {
            return false;
        }
        // A maximum near zero would make the holder prolong its wait without a pause.
        Duration lower = details.max("wait")
                .map(Duration::ofMillis)
                .filter(max -> max.compareTo(MIN_WAIT) >= 0 && max.compareTo(refused) < 0)
                .orElse(refused.dividedBy(2));
        longest = lower.compareTo(longest) < 0 ? lower : longest;
        return true;
    }

    /** How long after its start the holder must prolong a wait, to keep its place in the queue. */
    Duration prolongDelay(Duration wait) {
        Duration tenth = wait.dividedBy(10);
        return wait.minus(tenth.compareTo(PROLONG_LEAD_TIME) < 0 ? tenth : PROLONG_LEAD_TIME);
    }
}
