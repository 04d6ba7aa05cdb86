package dev.carabiner.bench.driver;

import io.vertx.core.json.JsonObject;

/** What the bench can tell a process. Each constant names the fields of the order and its response. */
public enum Order {
    /** Starts the software. The fields depend on the driver. */
    START,
    /** Responds with the bytes that the JVM has {@code allocated} so far, and the same {@code byThread}. */
    ALLOCATED,
    /** Collects the garbage, and responds with the bytes of {@code heap} and the {@code threads}. */
    WEIGH,
    /** Acquires and releases locks through an {@code api}: see {@link LockCallers#run}. */
    CYCLE,
    /** Lets {@code callers} write a register each, for {@code millis}. */
    WRITE,
    /**
     * Lets {@code callers} send requests {@code to} a member, {@code keyed} or not, for
     * {@code millis}.
     */
    REQUEST,
    /** Registers the consumers of those requests. */
    CONSUME,
    /** Hosts entities that echo, and registers a keyed consumer that does the same. */
    HOST,
    /** Sends to all keys of the {@code target}, an {@link EchoTarget}: see {@link KeyCallers}. */
    ECHO,
    /** Sends one message to each of {@code count} new entities. */
    LOAD_ENTITIES,
    /**
     * Answers whether the member {@code leads}, and with its {@code name} and {@code url} if it
     * serves locks.
     */
    DESCRIBE,
    /** Responds with {@code count} {@code names} of locks in one shard, which the member owns. */
    NAME_LOCKS,
    /** Acquires {@code count} more leases in that shard, and keeps them without renewals. */
    FILL_SHARD,
    /** Acquires {@code count} leases, and renews each at an interval of {@code millis}. */
    KEEP_RENEWING,
    /** Releases the leases that the member keeps. Fails if one was lost. */
    RELEASE,
    /** Acquires and releases {@code count} locks that nobody has used before. */
    USE_ONCE,
    /** Holds the lock of that {@code name}, and lets {@code count} callers wait for it. */
    QUEUE,
    /** Releases that lock, and responds with the {@code nanos} until all callers have had it. */
    GRANT_ALL;

    private static final String FIELD = "order";

    public static Order of(JsonObject order) {
        return valueOf(order.getString(FIELD));
    }

    /** Returns a new order of this kind, to which the caller adds the fields. */
    public JsonObject json() {
        return new JsonObject().put(FIELD, name());
    }
}
