package dev.carabiner.internal.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names the locks of one group of partitions. Clients in all languages use the same names.
 *
 * <p>The group is a semaphore, whose limit encodes the count. So the lock rules refuse a caller
 * with another count. Each partition's lock has the count in its name: it may outlast the group.
 */
public record PartitionLocks(String name, int count) {
    public static final String PREFIX = "carabiner.partitions/";

    /**
     * The prefix of the lock names of work shards. It keeps them apart from the application's own
     * locks: if an application locked {@code orders/3} for another purpose, shard 3 of
     * {@code orders} would never run, or the application would wait for ever.
     */
    public static final String SHARD_PREFIX = "carabiner.shards/";

    /** The limit of the group is this plus the count. */
    public static final int LIMIT_BASE = 10_000;

    private static final int COUNT_LIMIT = 4_096;
    private static final String GROUP = "/group";

    private static final String ENTITIES = "entities/";
    private static final int NAME_LIMIT = 450;
    private static final Pattern PARTITION =
            Pattern.compile(Pattern.quote(PREFIX) + "(.+)/(\\d{1,4})-of-(\\d{1,4})", Pattern.DOTALL);

    /** One partition of a group. */
    public record Partition(PartitionLocks group, int number) {}

    public PartitionLocks {
        if (!isCount(count)) {
            throw new IllegalArgumentException("count: " + count + " (expected: 1 to " + COUNT_LIMIT + ")");
        }
    }

    /** Checks the arguments of a caller of {@code partitions}. */
    public static PartitionLocks ofWork(String name, int count) {
        if (checked(name).startsWith(ENTITIES)) {
            throw new IllegalArgumentException(
                    "name: " + name + " (expected: one that does not begin with " + ENTITIES + ")");
        }
        return new PartitionLocks(name, count);
    }

    /** Checks the arguments of a caller of {@code entities}. */
    public static PartitionLocks ofEntities(String name, int count) {
        return new PartitionLocks(ENTITIES + checked(name), count);
    }

    /** Returns the beginning of the names of all locks of these entities. */
    public static String prefixOfEntities(String name) {
        return PREFIX + ENTITIES + name + "/";
    }

    private static String checked(@Nullable String name) {
        if (name == null
                || name.isEmpty()
                || name.length() > NAME_LIMIT
                || name.getBytes(StandardCharsets.UTF_8).length > NAME_LIMIT
                || name.codePoints()
                        .anyMatch(point ->
                                Character.isISOControl(point) || Character.getType(point) == Character.SURROGATE)) {
            throw new IllegalArgumentException(
                    BadRequests.of("name", name, "1 to " + NAME_LIMIT + " bytes of UTF-8 without control characters")
                            .getMessage());
        }
        return name;
    }

    /** Returns the group that a semaphore stands for, if any. */
    public static Optional<PartitionLocks> ofGroup(String lock, int limit) {
        int end = lock.length() - GROUP.length();
        return isGroup(lock) && end > PREFIX.length() && isCount(limit - LIMIT_BASE)
                ? Optional.of(new PartitionLocks(lock.substring(PREFIX.length(), end), limit - LIMIT_BASE))
                : Optional.empty();
    }

    /** Whether a lock has the name of a group's semaphore. */
    public static boolean isGroup(String lock) {
        return lock.startsWith(PREFIX) && lock.endsWith(GROUP);
    }

    /** Whether Carabiner takes this lock by itself, for partitions, entities or work shards. */
    public static boolean isInternal(@Nullable String lock) {
        return lock != null && (lock.startsWith(PREFIX) || lock.startsWith(SHARD_PREFIX));
    }

    /** Whether a lock is that of one partition or one work shard. */
    public static boolean isOfOneRun(String lock) {
        return lock.startsWith(SHARD_PREFIX) || parse(lock).isPresent();
    }

    private static boolean isCount(int count) {
        return count >= 1 && count <= COUNT_LIMIT;
    }

    /** Returns the partition that a lock stands for, if any. */
    public static Optional<Partition> parse(String lock) {
        Matcher parts = PARTITION.matcher(lock);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int number = Integer.parseInt(parts.group(2));
        int count = Integer.parseInt(parts.group(3));
        return isCount(count) && number < count
                ? Optional.of(new Partition(new PartitionLocks(parts.group(1), count), number))
                : Optional.empty();
    }

    public boolean isOfEntities() {
        return name.startsWith(ENTITIES);
    }

    /** Returns the beginning of all names. Groups with longer names may share it. */
    public String prefix() {
        return PREFIX + name + "/";
    }

    public String group() {
        return PREFIX + name + GROUP;
    }

    public String partition(int number) {
        return prefix() + number + "-of-" + count;
    }
}
