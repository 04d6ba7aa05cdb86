package dev.carabiner.internal.tools.conform;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.AcquireArgs;
import dev.carabiner.internal.protocol.Cancelled;
import dev.carabiner.internal.protocol.Granted;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.LockDocument;
import dev.carabiner.internal.protocol.Released;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.protocol.Renewed;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * One exclusive lock as a single client sees it. Another client may have it at first. Times are
 * milliseconds of one clock, which the caller reads.
 */
final class ScriptedLock {
    private static final long FIRST_TOKEN = 1_882_627_680_239_618L;

    private final LockName name;
    private final long freeAt;
    private final Consumer<JsonObject> changes;
    private final List<Wait> queue = new ArrayList<>();
    private final Set<LeaseId> ended = new HashSet<>();
    /** The tokens of the leases that the client has released. */
    private final Map<LeaseId, Long> released = new HashMap<>();

    private Optional<Held> held = Optional.empty();
    private long newestToken = FIRST_TOKEN;

    /** A lease, and the socket that acquired or renewed it last. */
    record Held(LeaseId leaseId, long token, AcquireArgs request, Duration ttl, long until, int socket) {}

    private record Wait(LeaseId leaseId, AcquireArgs request, int socket, long since, Promise<JsonObject> response) {
        long until() {
            return since + request.maxWait().toMillis();
        }
    }

    /**
     * @param freeAt until when another client has the lock
     * @param changes gets the data of each event {@code lock.changed}
     */
    ScriptedLock(LockName name, long freeAt, Consumer<JsonObject> changes) {
        this.name = name;
        this.freeAt = freeAt;
        this.changes = changes;
    }

    Optional<Held> held() {
        return held;
    }

    Future<JsonObject> acquire(int socket, AcquireArgs args, long now) {
        LeaseId leaseId =
                args.leaseId().orElseGet(() -> new LeaseId(UUID.randomUUID().toString()));
        if (ended.contains(leaseId)) {
            return failed(ErrorCode.LOST, "the lease " + leaseId + " has ended");
        }
        Wait wait = new Wait(leaseId, args, socket, now, Promise.promise());
        queue.add(wait);
        advance(now);
        if (args.maxWait().isZero() && queue.remove(wait)) {
            return failed(ErrorCode.HELD, name + " is held");
        }
        return wait.response.future();
    }

    /** Ends what is over, and grants what can be granted. */
    void advance(long now) {
        held.filter(lease -> lease.until <= now).ifPresent(lease -> end(lease.leaseId, "expired"));
        for (Wait wait : List.copyOf(queue)) {
            boolean isRepeat =
                    held.filter(lease -> lease.leaseId.equals(wait.leaseId)).isPresent();
            if (isRepeat || (held.isEmpty() && now >= freeAt)) {
                queue.remove(wait);
                grant(wait, isRepeat ? held.orElseThrow().token : ++newestToken, now);
            } else if (wait.until() <= now && !wait.request.maxWait().isZero()) {
                queue.remove(wait);
                if (queue.stream().noneMatch(other -> other.leaseId.equals(wait.leaseId))) {
                    ended.add(wait.leaseId);
                }
                wait.response.fail(new OperationFailure(ErrorCode.TIMEOUT, name + " was not granted in time"));
            }
        }
    }

    private void grant(Wait wait, long token, long now) {
        Duration ttl = wait.request.ttl();
        Held lease = new Held(wait.leaseId, token, wait.request, ttl, now + ttl.toMillis(), wait.socket);
        held = Optional.of(lease);
        changed(lease, "held", "granted");
        wait.response.complete(Granted.toJson(new Grant(
                wait.request.toRequest(wait.leaseId, ""), new FencingToken(token), ttl.toMillis(), now - wait.since)));
    }

    Future<JsonObject> renew(int socket, RenewArgs args, long now) {
        Optional<Held> lease = named(args.leaseId(), args.token());
        if (lease.isEmpty()) {
            return failed(ErrorCode.LOST, "the lease " + args.leaseId() + " is not held");
        }
        Held old = lease.get();
        Duration ttl = args.ttl().orElse(old.ttl);
        long until = Math.max(old.until, now + ttl.toMillis());
        held = Optional.of(new Held(old.leaseId, old.token, old.request, ttl, until, socket));
        return Future.succeededFuture(new Renewed(name, old.leaseId, old.token, ttl).toJson());
    }

    /** Answers a repeat as it has answered the first request. */
    Future<JsonObject> release(LeaseArgs args) {
        named(args.leaseId(), args.token()).ifPresent(lease -> {
            end(lease.leaseId, "released");
            released.put(lease.leaseId, lease.token);
        });
        Long token = released.get(args.leaseId());
        if (token == null
                || !args.token().map(FencingToken::value).orElse(token).equals(token)) {
            return failed(ErrorCode.LOST, "the lease " + args.leaseId() + " is not held");
        }
        return Future.succeededFuture(new Released(name, args.leaseId(), token).toJson());
    }

    Future<JsonObject> cancel(LeaseArgs args) {
        Optional<Long> token = named(args.leaseId(), args.token()).map(Held::token);
        List<Wait> waits = queue.stream()
                .filter(wait -> wait.leaseId.equals(args.leaseId()))
                .toList();
        end(args.leaseId(), "released");
        queue.removeAll(waits);
        waits.forEach(wait -> wait.response.fail(new OperationFailure(ErrorCode.LOST, "the wait was cancelled")));
        boolean cancelled = token.isPresent() || !waits.isEmpty();
        return Future.succeededFuture(new Cancelled(name, args.leaseId(), cancelled, token).toJson());
    }

    private Optional<Held> named(LeaseId leaseId, Optional<FencingToken> token) {
        return held.filter(lease ->
                lease.leaseId.equals(leaseId) && token.map(FencingToken::value).orElse(lease.token) == lease.token);
    }

    /** Ends the lease under this id, if there is one. Nothing is granted under it again. */
    void end(LeaseId leaseId, String cause) {
        ended.add(leaseId);
        Optional<Held> over = held.filter(lease -> lease.leaseId.equals(leaseId));
        if (over.isPresent()) {
            held = Optional.empty();
            changed(over.get(), "free", cause);
        }
    }

    private void changed(Held lease, String state, String cause) {
        changes.accept(new JsonObject()
                .put("lock", name.value())
                .put("state", state)
                .put("leaseId", lease.leaseId.value())
                .put("holder", lease.request.holder())
                .put("token", lease.token)
                .put("cause", cause));
    }

    /**
     * A socket has ended: its waits end too.
     *
     * @param inOrder whether the client closed it
     */
    void closed(int socket, boolean inOrder) {
        queue.removeIf(wait -> wait.socket == socket);
        held.filter(lease -> inOrder && lease.socket == socket && lease.request.releaseOnClose())
                .ifPresent(lease -> end(lease.leaseId, "released"));
    }

    LockDocument document(long now) {
        List<LockDocument.Holder> holders = held
                .map(lease -> new LockDocument.Holder(
                        Optional.of(lease.leaseId),
                        lease.request.holder(),
                        lease.token,
                        lease.request.permits(),
                        lease.ttl,
                        Duration.ofMillis(lease.until - now),
                        Instant.now().getEpochSecond(),
                        0,
                        new JsonObject(lease.request.metadata())))
                .stream()
                .toList();
        return new LockDocument(
                name,
                held.map(lease -> lease.request.mode()),
                held.map(lease -> 1),
                newestToken,
                holders,
                List.of(),
                queue.size(),
                Optional.empty(),
                0);
    }

    private static Future<JsonObject> failed(ErrorCode code, String message) {
        return Future.failedFuture(new OperationFailure(code, message));
    }
}
