package dev.carabiner.internal.gateway;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.gateway.http.WireOperations;
import dev.carabiner.internal.operations.Operations;
import dev.carabiner.internal.operations.Session;
import dev.carabiner.internal.protocol.AcquireArgs;
import dev.carabiner.internal.protocol.LockArgs;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.protocol.WatchArgs;
import dev.carabiner.internal.protocol.WelcomeDocument;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Operations behind real gateways, whose results depend on the name of the lock:
 *
 * <ul>
 *   <li>{@code lock.acquire} with a {@code wait} parks until the test answers it or its
 *       session ends
 *   <li>{@code lock.get} of {@code fail CODE} fails with that code and details, and of
 *       {@code throw} and {@code bug} with a bug; of {@code no json} answers with a value that has
 *       no JSON form, and of {@code huge} with a megabyte
 *   <li>{@code watch.start} answers a state of each topic with the current {@code version}
 *   <li>everything else is answered with an example that also has the name and the arguments of
 *       the request
 * </ul>
 */
public final class ScriptedOperations implements Operations {
    private static final LockBounds BOUNDS =
            new LockBounds(Duration.ofSeconds(30), Duration.ofMillis(100), Duration.ofHours(24), Duration.ofHours(1));

    /** All sessions ever opened, in order. */
    public final List<Scripted> sessions = new CopyOnWriteArrayList<>();

    /** All requests, in order. */
    public final Queue<String> calls = new ConcurrentLinkedQueue<>();

    /**
     * Whether {@code lock.get} is answered only when the test takes the request out of
     * {@link #slowed}.
     */
    public volatile boolean slow;

    /** Answers of the test by operation, which come before all others. */
    public final Map<String, Function<JsonObject, Future<JsonObject>>> scripts = new ConcurrentHashMap<>();

    /** Requests that the test has not answered yet, in order. */
    public final Queue<Promise<JsonObject>> slowed = new ConcurrentLinkedQueue<>();

    /** Waits that the test has not answered yet, by lock. */
    public final Map<String, Promise<JsonObject>> parked = new ConcurrentHashMap<>();

    /** What a client is welcomed with; empty while this member is still joining. */
    public volatile Optional<JsonObject> welcome = Optional.of(welcomeOf("a"));

    /** The version of every state that has one. */
    public volatile long version = 7;

    /** What the member of this name tells its clients at first. */
    public static JsonObject welcomeOf(String member) {
        return new WelcomeDocument("shop", member, List.of(member), BOUNDS, List.of()).toJson();
    }

    @Override
    public Session open(Caller caller, BiConsumer<String, JsonObject> events) {
        Scripted session = new Scripted(caller, events);
        sessions.add(session);
        return session;
    }

    /** The parked wait for this lock. */
    public Promise<JsonObject> waitFor(String lock) {
        return Objects.requireNonNull(parked.get(lock));
    }

    /** The session that was opened last. */
    public Scripted lastSession() {
        return sessions.get(sessions.size() - 1);
    }

    /** How the sessions were closed, in order of their closing within each, session by session. */
    public List<Session.Close> closes() {
        return sessions.stream().flatMap(session -> session.closes.stream()).toList();
    }

    public final class Scripted implements Session {
        /** All callers of this session so far, in order. */
        public final List<Caller> callers = new CopyOnWriteArrayList<>();

        public final BiConsumer<String, JsonObject> events;
        public final List<Close> closes = new CopyOnWriteArrayList<>();
        private final List<Promise<JsonObject>> waits = new CopyOnWriteArrayList<>();

        private Scripted(Caller caller, BiConsumer<String, JsonObject> events) {
            callers.add(caller);
            this.events = events;
        }

        @Override
        public Future<JsonObject> welcome() {
            return welcome.map(Future::succeededFuture).orElseGet(() -> Future.failedFuture("joining"));
        }

        @Override
        public Future<JsonObject> call(String op, JsonObject args) {
            calls.add(op);
            Function<JsonObject, Future<JsonObject>> script = scripts.get(op);
            if (script != null) {
                return script.apply(args);
            }
            try {
                return switch (op) {
                    case "lock.acquire" -> acquire(args);
                    case "lock.get" -> get(LockArgs.parse(args).lock());
                    case "watch.start" -> Future.succeededFuture(watching(args));
                    default -> Future.succeededFuture(echo(op, args));
                };
            } catch (OperationFailure refused) {
                return Future.failedFuture(refused);
            }
        }

        private Future<JsonObject> acquire(JsonObject json) {
            AcquireArgs args = AcquireArgs.parse(json, BOUNDS);
            if (args.maxWait().isZero()) {
                return Future.succeededFuture(echo("lock.acquire", json));
            }
            Promise<JsonObject> wait = Promise.promise();
            waits.add(wait);
            parked.put(args.lock().value(), wait);
            return wait.future();
        }

        private Future<JsonObject> get(LockName lock) {
            if (slow) {
                // As a real session does, this answers on the context of the call.
                Promise<JsonObject> answer = Contexts.promise(Objects.requireNonNull(Vertx.currentContext()));
                slowed.add(answer);
                return answer.future();
            }
            String name = lock.value();
            if (name.startsWith("fail ")) {
                ErrorCode code = ErrorCode.valueOf(name.substring(5).toUpperCase(Locale.ROOT));
                return Future.failedFuture(
                        new OperationFailure(code, "because the test says so", new JsonObject().put("waiting", 3)));
            }
            return switch (name) {
                case "throw" -> throw new IllegalStateException("secret");
                case "bug" -> Future.failedFuture(new IllegalStateException("secret"));
                case "no json" -> Future.succeededFuture(new JsonObject().put("secret", new Object()));
                case "huge" -> Future.succeededFuture(new JsonObject().put("text", "x".repeat(1 << 20)));
                default -> Future.succeededFuture(echo("lock.get", new JsonObject().put("lock", name)));
            };
        }

        private JsonObject watching(JsonObject args) {
            var _ = WatchArgs.parse(args);
            JsonArray topics = args.getJsonArray("topics");
            JsonObject state = new JsonObject();
            topics.forEach(
                    topic -> state.put((String) topic, echo("watch.start", args).put("version", version)));
            return new JsonObject().put("watching", topics).put("state", state);
        }

        @Override
        public void actAs(Caller caller) {
            callers.add(caller);
        }

        @Override
        public Future<Void> retire() {
            endWaits();
            return Future.succeededFuture();
        }

        @Override
        public void close(Close cause) {
            endWaits(); // This comes first, because tests that await the close check the waits next.
            closes.add(cause);
        }

        private void endWaits() {
            for (Promise<JsonObject> wait : waits) {
                wait.tryFail(new OperationFailure(ErrorCode.UNAVAILABLE, "the session has ended"));
            }
        }
    }

    /** What a request is answered with, unless the test says otherwise. */
    public static JsonObject echo(String op, JsonObject args) {
        return WireOperations.example(op, args).put("op", op).put("args", args);
    }
}
