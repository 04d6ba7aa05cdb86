package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The operations of a member, the same behind every gateway. */
public enum Op {
    LOCK_ACQUIRE("lock.acquire"),
    LOCK_RENEW("lock.renew"),
    LOCK_RENEW_ALL("lock.renewAll"),
    LOCK_RELEASE("lock.release"),
    LOCK_DOWNGRADE("lock.downgrade"),
    LOCK_CANCEL("lock.cancel"),
    LOCK_GET("lock.get"),
    LOCK_LIST("lock.list"),
    LOCK_NAMES("lock.names"),
    LOCK_HISTORY("lock.history"),
    LOCK_DEADLOCKS("lock.deadlocks"),
    LOCK_CHECK("lock.check"),
    LOCK_BREAK("lock.break"),
    RING_GET("ring.get"),
    RING_OWNER("ring.owner"),
    RING_DIFF("ring.diff"),
    MEMBERS_LIST("members.list"),
    MEMBERS_DRAIN("members.drain"),
    CLUSTER_GET("cluster.get"),
    CLUSTER_HEALTH("cluster.health"),
    CLUSTER_BEGIN_ANEW("cluster.beginAnew"),
    WATCH_START("watch.start"),
    WATCH_STOP("watch.stop"),
    ENTITY_REQUEST("entity.request"),
    ENTITY_HOSTS("entity.hosts"),
    COUNTER_GET("counter.get"),
    COUNTER_ADD("counter.add"),
    COUNTER_COMPARE_AND_SET("counter.compareAndSet");

    private static final Map<String, Op> BY_LABEL =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(Op::label, Function.identity()));

    private final String label;

    Op(String label) {
        this.label = label;
    }

    /** The name on the wire, such as {@code lock.acquire}. */
    public String label() {
        return label;
    }

    public static boolean changesCounter(String label) {
        return label.equals(COUNTER_ADD.label) || label.equals(COUNTER_COMPARE_AND_SET.label);
    }

    /**
     * Whether a repeat of this operation would have its effect twice. For these, {@code unavailable}
     * means that nothing was done, and a member that leaves responds to all that it has begun.
     */
    public static boolean isAtMostOnce(String label) {
        return label.equals(ENTITY_REQUEST.label) || changesCounter(label);
    }

    /** The operation of this name, if there is one. */
    public static Optional<Op> find(String label) {
        return Optional.ofNullable(BY_LABEL.get(label));
    }

    /**
     * The operation of this name.
     *
     * @throws OperationFailure {@code bad_request} if there is none
     */
    public static Op parse(String label) {
        Op op = BY_LABEL.get(label);
        if (op == null) {
            String known = Arrays.stream(values()).map(Op::label).collect(Collectors.joining(", "));
            throw BadRequests.of("op", label, "one of " + known);
        }
        return op;
    }
}
