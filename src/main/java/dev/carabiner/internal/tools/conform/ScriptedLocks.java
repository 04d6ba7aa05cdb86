package dev.carabiner.internal.tools.conform;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.AcquireArgs;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.EntityArgs;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.LockArgs;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.protocol.Topic;
import dev.carabiner.internal.protocol.WatchArgs;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The operations on locks, strict in their arguments as those of a real member. */
final class ScriptedLocks {
    private final LockBounds bounds;
    private final long busy;
    private final BiConsumer<Integer, JsonObject> watchers;
    private final Map<LockName, ScriptedLock> locks = new HashMap<>();
    /** The topics that each socket watches. */
    private final Map<Integer, Set<String>> watched = new HashMap<>();

    /**
     * @param busy for how many milliseconds another client has each lock, from the first request on
     * @param watchers gets the events {@code lock.changed}, each with the socket that
     *     watches the lock
     */
    ScriptedLocks(long longestWait, long busy, BiConsumer<Integer, JsonObject> watchers) {
        this.watchers = watchers;
        this.bounds = new LockBounds(
                Duration.ofSeconds(30), Duration.ofMillis(100), Duration.ofDays(1), Duration.ofMillis(longestWait));
        this.busy = busy;
    }

    LockBounds bounds() {
        return bounds;
    }

    /** Fails with an {@link OperationFailure}. */
    Future<JsonObject> call(int socket, String op, JsonObject args, long now) {
        advance(now);
        try {
            return carryOut(socket, Op.parse(op), args, now);
        } catch (OperationFailure refused) {
            return Future.failedFuture(refused);
        }
    }

    private Future<JsonObject> carryOut(int socket, Op op, JsonObject args, long now) {
        return switch (op) {
            case LOCK_ACQUIRE -> {
                AcquireArgs request = AcquireArgs.parse(args, bounds);
                yield at(request.lock(), now).acquire(socket, request, now);
            }
            case LOCK_RENEW -> {
                RenewArgs request = RenewArgs.parse(args, bounds);
                yield at(request.lock(), now).renew(socket, request, now);
            }
            case LOCK_RELEASE -> {
                LeaseArgs request = LeaseArgs.parse(args);
                yield at(request.lock(), now).release(request);
            }
            case LOCK_CANCEL -> {
                LeaseArgs request = LeaseArgs.parse(args);
                yield at(request.lock(), now).cancel(request);
            }
            case LOCK_GET ->
                Future.succeededFuture(
                        at(LockArgs.parse(args).lock(), now).document(now).toJson());
            case WATCH_START -> Future.succeededFuture(watch(socket, WatchArgs.parse(args), now));
            case WATCH_STOP -> {
                Set<String> topics = topicsOf(socket);
                WatchArgs.parse(args).topics().forEach(topic -> topics.remove(topic.label()));
                yield Future.succeededFuture(new JsonObject().put("watching", new JsonArray(List.copyOf(topics))));
            }
            case ENTITY_REQUEST ->
                Future.succeededFuture(
                        JsonObject.of("reply", EntityArgs.parse(args).message()));
            default ->
                throw new OperationFailure(
                        ErrorCode.UNSUPPORTED, op.label() + ": not served here (expected: an operation on one lock)");
        };
    }

    private Set<String> topicsOf(int socket) {
        return watched.computeIfAbsent(socket, none -> new LinkedHashSet<>());
    }

    private JsonObject watch(int socket, WatchArgs args, long now) {
        JsonObject state = new JsonObject();
        for (Topic topic : args.topics()) {
            if (!(topic instanceof Topic.Lock lock)) {
                throw BadRequests.of("topics", topic.label(), "lock:NAME; the others are not served here");
            }
            topicsOf(socket).add(topic.label());
            state.put(topic.label(), at(lock.name(), now).document(now).toJson());
        }
        return new JsonObject()
                .put("watching", new JsonArray(List.copyOf(topicsOf(socket))))
                .put("state", state);
    }

    ScriptedLock at(LockName name, long now) {
        return locks.computeIfAbsent(name, absent -> new ScriptedLock(absent, now + busy, this::changed));
    }

    private void changed(JsonObject change) {
        String topic = "lock:" + change.getString("lock");
        watched.forEach((socket, topics) -> {
            if (topics.contains(topic)) {
                watchers.accept(socket, change);
            }
        });
    }

    void advance(long now) {
        locks.values().forEach(lock -> lock.advance(now));
    }

    void closed(int socket, boolean inOrder) {
        watched.remove(socket);
        locks.values().forEach(lock -> lock.closed(socket, inOrder));
    }
}
