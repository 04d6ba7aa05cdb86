package dev.carabiner.bench;

import dev.carabiner.bench.report.Aim;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * What can be measured, in the order in which it is. Loads that share a yardstick follow each
 * other, so that it runs no longer than needed. Those that leave traces in the heap come late.
 */
enum Load {
    RING,
    COLD,
    CROWD,
    ALONE,
    SEPARATE,
    HOT,
    CLIENT,
    REMOTE,
    SPREAD,
    IDLE,
    GATEWAYS,
    TLS,
    MESSAGING,
    PEERS,
    DISK,
    PRODUCTION,
    BACKGROUND,
    GROWTH,
    RENEWALS,
    WAITS,
    NAMES,
    ENTITIES,
    TABLE,
    REGISTERS;

    /** Returns the loads of a run without flags: among them are all with an aim. */
    static Set<Load> usual() {
        return EnumSet.complementOf(EnumSet.of(
                RING, CLIENT, REMOTE, SPREAD, TLS, PEERS, DISK, PRODUCTION, BACKGROUND, GROWTH, ENTITIES, REGISTERS));
    }

    /** Whether this load measures the lock service. */
    boolean isOfLocks() {
        return this != RING && this != MESSAGING && this != ENTITIES && this != REGISTERS;
    }

    /** Returns the name of this load on the command line. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the clusters that this load takes over if an earlier one has started them. */
    List<Setup> shared() {
        return switch (this) {
            case RING, COLD, TABLE, REGISTERS -> List.of();
            case ALONE -> List.of(Setup.CARABINER, Setup.PLAIN);
            case SEPARATE -> List.of(Setup.CARABINER, Setup.PLAIN, Setup.REDISSON);
            case HOT, CLIENT -> List.of(Setup.CARABINER, Setup.REDISSON);
            case SPREAD, PRODUCTION, BACKGROUND -> List.of(Setup.CARABINER, Setup.CLIENT, Setup.PRODUCTION);
            default -> List.of(Setup.CARABINER);
        };
    }

    List<Aim> aims() {
        return switch (this) {
            case SEPARATE -> List.of(Aim.ALLOCATED);
            case HOT -> List.of(Aim.ORDER);
            case RENEWALS -> List.of(Aim.RENEWALS);
            case WAITS -> List.of(Aim.WAITS);
            case NAMES -> List.of(Aim.NAMES);
            default -> List.of();
        };
    }
}
