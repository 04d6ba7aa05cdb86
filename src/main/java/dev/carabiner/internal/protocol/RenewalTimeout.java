package dev.carabiner.internal.protocol;

import java.time.Duration;

/**
 * The argument of {@code lock.renew} and {@code lock.renewAll} that says how long a member waits for
 * the owner. A late response is as valid as an early one, because a holder counts from its sending.
 */
public final class RenewalTimeout {
    public static final String FIELD = "timeout";
    public static final String FEATURE = "renew.timeout";

    /** Lets a member respond within 2 s. Also the minimum. */
    public static final Duration DEFAULT = Duration.ofMillis(1_800);
    /** Clients give a call up after 10 s. */
    private static final Duration MAX = Duration.ofSeconds(8);

    private RenewalTimeout() {}

    /** Returns what is left of a time to live when its renewal is due, within the bounds. */
    public static Duration forTtl(long ttlMillis) {
        return Duration.ofMillis(Math.max(DEFAULT.toMillis(), Math.min(ttlMillis * 2 / 3, MAX.toMillis())));
    }

    static Duration parse(Arguments args) {
        return args.millis(FIELD, DEFAULT, MAX).orElse(DEFAULT);
    }
}
