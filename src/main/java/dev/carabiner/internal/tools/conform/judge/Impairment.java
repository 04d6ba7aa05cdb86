package dev.carabiner.internal.tools.conform.judge;

/** What is wrong with a member that still responds to pings. */
public enum Impairment {
    /** It responds late to renewals, and at once to {@code cluster.health}. */
    SLOW,
    /** It refuses lock requests and {@code cluster.health} with {@code noQuorum}. */
    NO_QUORUM,
    /** After its first grant, it responds neither to requests nor to {@code cluster.health}. */
    STUCK
}
