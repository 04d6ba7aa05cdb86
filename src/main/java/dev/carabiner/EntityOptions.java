package dev.carabiner;

import java.time.Duration;

/**
 * How a member hosts entities.
 *
 * @param partitions the number of partitions, 1 to 4096; the same on all hosts. A key's fencing
 *     tokens rise only for as long as this number and the name stay the same
 * @param ttl the time to live of the partitions' leases, 1 ms to 720 h. After a host crashes, its
 *     keys are not served for about this long
 * @param idleTime an instance is closed after this time without a message
 * @param maxInstances the maximum number of instances on this member, at least 1. Beyond it, the
 *     instance that has been idle for longest is closed. Entities that wait for other entities
 *     may raise the number to twice as many, plus 32
 * @param maxWaiting how many messages may wait at this host, and at each context that sends from
 *     this member, 1 to 100,000
 */
public record EntityOptions(int partitions, Duration ttl, Duration idleTime, int maxInstances, int maxWaiting) {
    private static final int PARTITION_LIMIT = 4_096;
    private static final int WAITING_LIMIT = 100_000;
    private static final Duration TTL_LIMIT = Duration.ofDays(30); // The highest locks.ttl.max.
    private static final EntityOptions DEFAULTS =
            new EntityOptions(128, LockOptions.FOR_PARTITIONS.ttl(), Duration.ofMinutes(2), 100_000, WAITING_LIMIT);

    public EntityOptions {
        LockOptions.require(
                partitions >= 1 && partitions <= PARTITION_LIMIT, "partitions", partitions, "1 to " + PARTITION_LIMIT);
        LockOptions.require(
                ttl.compareTo(Duration.ofMillis(1)) >= 0 && ttl.compareTo(TTL_LIMIT) <= 0, "ttl", ttl, "1 ms to 720 h");
        LockOptions.require(idleTime.compareTo(Duration.ofMillis(1)) >= 0, "idleTime", idleTime, "at least 1 ms");
        LockOptions.require(maxInstances >= 1, "maxInstances", maxInstances, "at least 1");
        LockOptions.require(
                maxWaiting >= 1 && maxWaiting <= WAITING_LIMIT, "maxWaiting", maxWaiting, "1 to " + WAITING_LIMIT);
    }

    /** The defaults: 128 partitions, leases of 10 s, 2 min of idle time, 100,000 instances, and as many messages. */
    public static EntityOptions defaults() {
        return DEFAULTS;
    }

    /** The same options, with another number of partitions. */
    public EntityOptions withPartitions(int other) {
        return new EntityOptions(other, ttl, idleTime, maxInstances, maxWaiting);
    }

    /** The same options, with another time to live. */
    public EntityOptions withTtl(Duration other) {
        return new EntityOptions(partitions, other, idleTime, maxInstances, maxWaiting);
    }

    /** The same options, with another idle time. */
    public EntityOptions withIdleTime(Duration other) {
        return new EntityOptions(partitions, ttl, other, maxInstances, maxWaiting);
    }

    /** The same options, with another bound on instances. */
    public EntityOptions withMaxInstances(int other) {
        return new EntityOptions(partitions, ttl, idleTime, other, maxWaiting);
    }

    /** The same options, with another bound on waiting messages. */
    public EntityOptions withMaxWaiting(int other) {
        return new EntityOptions(partitions, ttl, idleTime, maxInstances, other);
    }
}
