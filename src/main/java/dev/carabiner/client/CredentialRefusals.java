package dev.carabiner.client;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides when a client gives up its credential. Members get a new token file one after another, so
 * one refusal says nothing about the others. Pure; owned by the context of the link.
 */
final class CredentialRefusals {
    private static final Duration PERIOD = Duration.ofMinutes(1);

    private OptionalLong sinceNanos = OptionalLong.empty();
    private int triesWithoutRefusal;
    private int triesAfterPeriod;

    /** Whether a member has refused the credential in the last round of tries, and none has accepted it. */
    boolean areOngoing() {
        return sinceNanos.isPresent();
    }

    void forget() {
        sinceNanos = OptionalLong.empty();
        triesAfterPeriod = 0;
    }

    /**
     * Records a failed try, and returns whether to give up: after the period, and a last try of each address.
     *
     * @param round how many tries it takes to try each address once
     */
    boolean givesUpAfter(boolean refused, int round, long nowNanos) {
        triesWithoutRefusal = refused ? 0 : triesWithoutRefusal + 1;
        if (refused && sinceNanos.isEmpty()) {
            sinceNanos = OptionalLong.of(nowNanos);
        } else if (triesWithoutRefusal >= round) {
            forget(); // An outage does not count toward the period.
        }
        if (nowNanos - sinceNanos.orElse(nowNanos) >= PERIOD.toNanos()) {
            triesAfterPeriod++;
        }
        return refused && triesAfterPeriod >= round;
    }
}
