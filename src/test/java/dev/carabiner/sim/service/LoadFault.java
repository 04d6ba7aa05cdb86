package dev.carabiner.sim.service;

import java.time.Duration;

/** The one fault of a load simulation, and the time that it may cost a request. It excuses no lost lease. */
final class LoadFault {
    private static final Duration PAUSE = Duration.ofMillis(2_500);
    /** Longer than a lease, so that a client has to leave its member. */
    static final Duration ABSENCE = Duration.ofSeconds(12);

    /** A starved JVM needs this long to compile what only a new leader runs. */
    private static final Duration COLD = Duration.ofSeconds(8);
    /** Lets a commit after a failover in a burst take up to 1.7 s, as measured on real processes. */
    private static final double COLD_FACTOR = 2.5;

    private final LoadCluster cluster;

    // Owned by the simulation, which has one thread.
    private Kind struck = Kind.NONE;
    private long fromNanos;
    private long untilNanos;
    private long farHandoverNanos;

    enum Kind {
        NONE(0),
        PAUSE(5),
        KILL(3),
        STOP(3),
        CUT_OFF(6),
        STUCK(6);

        /** For how long requests may stand still. */
        private final Duration standstill;

        Kind(int seconds) {
            this.standstill = Duration.ofSeconds(seconds);
        }

        /** Whether it strikes the member of a client, and not the leader. */
        boolean strandsClient() {
            return this == CUT_OFF || this == STUCK;
        }
    }

    LoadFault(LoadCluster cluster) {
        this.cluster = cluster;
    }

    void strike(Kind kind, LoadCluster.Host host) {
        cluster.scheduler.note("fault: " + kind + " of " + host.member().id());
        struck = kind;
        fromNanos = cluster.scheduler.nowNanos();
        untilNanos = fromNanos + kind.standstill.toNanos();
        if (cluster.machines == LoadCluster.Machines.STARVED
                && host.equals(cluster.running().get(0))) {
            cluster.traffic.slowDown(COLD_FACTOR, COLD);
            untilNanos = fromNanos + COLD.toNanos();
        }
        switch (kind) {
            case NONE -> {}
            case PAUSE -> cluster.pause(host, PAUSE);
            case KILL -> cluster.kill(host);
            case STOP -> cluster.stop(host);
            case CUT_OFF -> cluster.cutOff(host, ABSENCE);
            case STUCK -> cluster.block(host, ABSENCE);
        }
    }

    boolean hasPaused() {
        return struck == Kind.PAUSE;
    }

    /**
     * Notes that a shard goes to a far member. Unless that one leads, each step of its claim takes two
     * round trips, and so does each later commit. A read, or the last release of a crowd, may then give up.
     */
    void noteFarHandover(String successor) {
        if (!successor.equals(cluster.running().get(0).member().id())) {
            farHandoverNanos = cluster.scheduler.nowNanos();
        }
    }

    boolean hadFarHandoverSince(long sinceNanos) {
        return farHandoverNanos > sinceNanos;
    }

    /** Returns how much of the time since then the fault accounts for. */
    long nanosSince(long sinceNanos) {
        return Math.max(0, Math.min(untilNanos, cluster.scheduler.nowNanos()) - Math.max(fromNanos, sinceNanos));
    }
}
