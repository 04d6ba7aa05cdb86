package dev.carabiner.internal.access;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.CounterArgs;
import dev.carabiner.internal.protocol.EntityArgs;
import dev.carabiner.internal.protocol.ListArgs;
import dev.carabiner.internal.protocol.LockArgs;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.PartitionLocks;
import dev.carabiner.internal.protocol.Topic;
import dev.carabiner.internal.protocol.WatchArgs;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** Decides which right each operation needs, and on which lock names. Pure. */
public final class Access {
    private Access() {}

    /**
     * Checks that the caller may carry out the operation.
     *
     * @param args the arguments of the operation; read only as far as needed to find the lock names
     *     they concern
     * @throws OperationFailure {@code forbidden}, naming the missing scope, or {@code bad_request}
     *     if the arguments do not show which names they concern
     */
    public static void check(Caller caller, Op op, JsonObject args) {
        if (caller.scopes().isAdmin()) {
            return;
        }
        for (Need need : needs(op, args)) {
            if (!caller.scopes().grant(need.right(), need.names())) {
                throw forbidden(op, need);
            }
        }
    }

    /** Returns why the caller may not renew a lease of this lock; empty if it may. */
    public static Optional<OperationFailure> refusalToRenew(Caller caller, String lock) {
        return caller.scopes().isAdmin() || caller.scopes().grant(Right.LOCK_WRITE, lock)
                ? Optional.empty()
                : Optional.of(forbidden(Op.LOCK_RENEW_ALL, new Need(Right.LOCK_WRITE, lock)));
    }

    /** A right, and the lock name it is needed for, or the common prefix of all such names. */
    record Need(Right right, String names) {}

    private static List<Need> needs(Op op, JsonObject args) {
        return switch (op) {
            case LOCK_ACQUIRE, LOCK_RENEW, LOCK_RELEASE, LOCK_DOWNGRADE, LOCK_CANCEL ->
                List.of(onLock(Right.LOCK_WRITE, args));
            case LOCK_RENEW_ALL -> List.of(); // Each lease is checked by itself.
            case LOCK_GET, LOCK_CHECK, LOCK_HISTORY -> List.of(onLock(Right.LOCK_READ, args));
            case LOCK_LIST, LOCK_NAMES ->
                List.of(new Need(Right.LOCK_READ, ListArgs.parse(args).prefix()));
            case LOCK_BREAK, LOCK_DEADLOCKS, MEMBERS_DRAIN, CLUSTER_BEGIN_ANEW -> List.of(new Need(Right.ADMIN, ""));
            // Clients of the ring need to know the members and their addresses. This reveals
            // nothing about locks.
            case RING_GET, RING_OWNER, RING_DIFF, MEMBERS_LIST, CLUSTER_GET -> List.of(new Need(Right.RING_READ, ""));
            case WATCH_START ->
                WatchArgs.parse(args).topics().stream().map(Access::toWatch).toList();
            case ENTITY_REQUEST -> {
                EntityArgs request = EntityArgs.parse(args);
                yield List.of(new Need(Right.ENTITY_SEND, request.entity() + "/" + request.key()));
            }
            // The locks of the partitions tell who hosts the entities.
            case ENTITY_HOSTS ->
                List.of(new Need(Right.LOCK_READ, PartitionLocks.prefixOfEntities(EntityArgs.parseName(args))));
            case COUNTER_GET -> List.of(new Need(Right.COUNTER_READ, CounterArgs.counterIn(args)));
            case COUNTER_ADD, COUNTER_COMPARE_AND_SET ->
                List.of(new Need(Right.COUNTER_WRITE, CounterArgs.counterIn(args)));
            case WATCH_STOP, CLUSTER_HEALTH -> List.of(); // They reveal no more than any error does.
        };
    }

    private static Need onLock(Right right, JsonObject args) {
        return new Need(right, LockArgs.lockIn(args).value());
    }

    /** The rights that watching needs: the same as reading. */
    private static Need toWatch(Topic topic) {
        return switch (topic) {
            case Topic.Members _, Topic.Ring _ -> new Need(Right.RING_READ, "");
            case Topic.Lock lock -> new Need(Right.LOCK_READ, lock.name().value());
            case Topic.Locks locks -> new Need(Right.LOCK_READ, locks.prefix());
        };
    }

    private static OperationFailure forbidden(Op op, Need need) {
        String scope = need.right().label();
        String expected = need.right().isOnNames()
                ? "the scope " + scope + ", or " + scope + ":PREFIX where PREFIX is a prefix of \""
                        + BadRequests.printable(need.names()) + "\""
                : "the scope " + scope;
        return new OperationFailure(
                ErrorCode.FORBIDDEN,
                op.label() + ": not allowed (expected: " + expected + ")",
                new JsonObject().put("op", op.label()).put("scope", scope));
    }
}
