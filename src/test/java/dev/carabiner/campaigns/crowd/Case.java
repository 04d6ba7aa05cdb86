package dev.carabiner.campaigns.crowd;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A load, the cluster that gets it, and what it may cost. No case may cost a lease. */
enum Case {
    /** An embedded member starts all its {@code withLock} calls at once, on separate names. */
    BURST(50_000),
    BURST_GET_LOCK(50_000),
    BURST_HTTP(50_000),
    BURST_EVENT_BUS(50_000),
    BURST_HUGE(200_000),
    /** Readers of an embedded member wait behind a writer, who leaves. */
    READERS(20_000),
    READERS_DEFAULT_MEMORY(20_000),
    /** A crowd of readers: 500 {@code lock.get} at a time, of a lock with so many holders. */
    POLLING(4_000),
    /** Clients hold leases, and the leader suffers a fault. */
    HELD_SIGTERM(100_000),
    HELD_KILL(100_000),
    HELD_PAUSE(100_000),
    /** A burst of clients that share a rate limit with the bystander, because they share its address. */
    RATE_BURST(20_000),
    RATE_SIGTERM(15_000),
    /** Three seconds into such a burst, the leader suffers a fault. The bystander's renewals are due just then. */
    BURST_PAUSE(20_000),
    BURST_KILL(20_000),
    BURST_SIGTERM(20_000),
    /** Clients hold leases beside eight busy threads. Each member restarts as soon as the cluster is whole. */
    ROLLING_RESTART(40_000),
    /** Both followers are dead, and waits with metadata arrive at the last member. */
    NO_QUORUM(10_000);

    private final int fullSize;

    Case(int fullSize) {
        this.fullSize = fullSize;
    }

    int size(double scale) {
        return (int) Math.ceil(fullSize * scale);
    }

    /** Returns the number of the crowd's Java clients. */
    int clients() {
        return switch (this) {
            case HELD_SIGTERM, HELD_KILL, HELD_PAUSE, RATE_SIGTERM, ROLLING_RESTART -> 12;
            case RATE_BURST, BURST_PAUSE, BURST_KILL, BURST_SIGTERM -> 30;
            default -> 1;
        };
    }

    boolean embedsMember() {
        return switch (this) {
            case BURST, BURST_GET_LOCK, BURST_EVENT_BUS, BURST_HUGE, READERS, READERS_DEFAULT_MEMORY -> true;
            default -> false;
        };
    }

    String heapFlag() {
        return switch (this) {
            case READERS -> "-Xmx2g";
            case POLLING -> "-Xmx512m";
            case NO_QUORUM -> "-Xmx600m";
            default -> "-Xmx1g";
        };
    }

    List<String> compilerFlags() {
        return this == ROLLING_RESTART ? List.of("-XX:TieredStopAtLevel=1") : List.of();
    }

    Map<String, String> environment() {
        return switch (this) {
            case READERS -> Map.of("CARABINER_LOCKS_MEMORY", "128MiB");
            case RATE_BURST, RATE_SIGTERM, BURST_PAUSE, BURST_KILL, BURST_SIGTERM ->
                Map.of("CARABINER_LIMITS_RATE", "1000");
            default -> Map.of();
        };
    }

    /** Returns the codes with which calls of the crowd may fail. */
    Set<String> crowdRefusals() {
        return switch (this) {
            case BURST_HUGE, POLLING -> Set.of("too_many");
            case READERS_DEFAULT_MEMORY -> Set.of("too_many", "timeout");
            default -> Set.of();
        };
    }

    /** Returns the same for the bystander. Some of its locks are in the shard that the readers fill. */
    Set<String> bystanderRefusals() {
        return this == READERS_DEFAULT_MEMORY ? Set.of("too_many") : Set.of();
    }

    /**
     * Returns how long the bystander may wait for a free lock. Empty if that grows with the time that
     * the machine needs for the burst: after the stall, the bystander is one of 31 busy connections.
     * The baseline then runs the same case, and sets the limit.
     */
    Optional<Duration> bystanderWaitLimit() {
        return switch (this) {
            case BURST_PAUSE, BURST_KILL, BURST_SIGTERM -> Optional.empty();
            case HELD_PAUSE -> Optional.of(Duration.ofSeconds(5));
            case ROLLING_RESTART -> Optional.of(Duration.ofSeconds(10));
            default -> Optional.of(Duration.ofSeconds(3));
        };
    }
}
