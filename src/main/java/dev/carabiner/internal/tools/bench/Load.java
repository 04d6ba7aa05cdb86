package dev.carabiner.internal.tools.bench;

import dev.carabiner.internal.tools.bench.report.Aim;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * What can be measured, in the order in which it is. Loads that share a yardstick follow each
 * other, so that it runs no longer than needed. Those that leave traces in the heap come late.
 */
public enum Load {
    RING,
    CROWD,
    ALONE,
    SEPARATE,
    HOT,
    IDLE,
    GATEWAYS,
    TLS,
    MESSAGING,
    PEERS,
    DISK,
    GROWTH,
    RENEWALS,
    WAITS,
    NAMES,
    TABLE,
    REGISTERS;

    /** Returns the loads of a run without flags: those with an aim, and the crowd. */
    public static Set<Load> usual() {
        return EnumSet.complementOf(EnumSet.of(RING, TLS, PEERS, DISK, GROWTH, NAMES, REGISTERS));
    }

    /** Whether this load measures the lock service. */
    public boolean isOfLocks() {
        return this != RING && this != MESSAGING && this != REGISTERS;
    }

    /** Returns the name of this load on the command line. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the clusters that this load takes over if an earlier one has started them. */
    List<Setup> shared() {
        return switch (this) {
            case RING, TABLE, REGISTERS -> List.of();
            case ALONE -> List.of(Setup.CARABINER, Setup.PLAIN);
            case SEPARATE -> List.of(Setup.CARABINER, Setup.PLAIN, Setup.REDISSON);
            case HOT -> List.of(Setup.CARABINER, Setup.REDISSON, Setup.BASELINE);
            case IDLE -> List.of(Setup.CARABINER, Setup.BASELINE);
            default -> List.of(Setup.CARABINER);
        };
    }

    List<Aim> aims() {
        return switch (this) {
            case ALONE -> List.of(Aim.ALONE_TO_PLAIN, Aim.ALONE_TO_REDISSON);
            case SEPARATE ->
                List.of(Aim.LOCKS_TO_PLAIN, Aim.LOCKS_TO_REDISSON, Aim.GET_LOCK_TO_PLAIN, Aim.CPU_TO_BASELINE);
            case HOT -> List.of(Aim.HOT_TO_REDISSON, Aim.HOT_TO_BASELINE, Aim.HOT_WORST_WAIT);
            case IDLE -> List.of(Aim.IDLE_TO_BASELINE);
            case GATEWAYS -> List.of(Aim.WEB_SOCKET, Aim.HTTP);
            case MESSAGING -> List.of(Aim.KEYED_TO_OTHER, Aim.KEYED_TO_SELF);
            case RENEWALS -> List.of(Aim.RENEWALS);
            case WAITS -> List.of(Aim.WAITS_HEAP, Aim.WAITS_THREADS, Aim.WAITS_RATE);
            case TABLE -> List.of(Aim.TABLE);
            default -> List.of();
        };
    }
}
