package dev.carabiner;

import dev.carabiner.internal.entities.typed.InMemoryEntityHost;
import dev.carabiner.internal.mapping.TypedMessages;
import dev.carabiner.internal.protocol.EntityArgs;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Runs typed entities for a unit test: without a member or a Vert.x, and with a clock of its own.
 * It uses the code of a real host, and passes messages and replies through JSON.
 *
 * <p>If the entities complete their futures at once, each method has done all its work when it
 * returns. Otherwise the work goes on in the thread that completes them.
 *
 * @param <M> the type of the messages
 * @param <R> the type of the replies
 */
public final class EntityTester<M, R> {
    private final EntityType<M, R> type;

    private final InMemoryEntityHost<M, R> host;

    private EntityTester(
            EntityType<M, R> type,
            EntityOptions options,
            Function<EntityContext, Future<? extends TypedEntity<M, R>>> factory) {
        this.type = type;

        this.host = new InMemoryEntityHost<>(type.name(), options, factory);
    }

    /** Hosts entities with the {@link EntityOptions#defaults}, under the token 1. */
    public static <M, R> EntityTester<M, R> of(
            EntityType<M, R> type, Function<EntityContext, Future<? extends TypedEntity<M, R>>> factory) {
        return of(type, EntityOptions.defaults(), factory);
    }

    /** The same, with the idle time and bounds of these options. All keys share one partition, whose lease never expires. */
    public static <M, R> EntityTester<M, R> of(
            EntityType<M, R> type,
            EntityOptions options,
            Function<EntityContext, Future<? extends TypedEntity<M, R>>> factory) {
        return new EntityTester<>(type, options, factory);
    }

    /** Sends a message as a member does. Fails as {@link TypedEntities#request} does. */
    public Future<R> request(String key, M message) {
        return send(type.forms(), Optional.empty(), key, message);
    }

    /**
     * Sends a message as a client with this subject does.
     *
     * @throws IllegalStateException if the type is not open to clients
     */
    public Future<R> requestAs(String subject, String key, M message) {
        TypedMessages<M, R> open = type.formsOfClients()
                .orElseThrow(
                        () -> new IllegalStateException("type: " + type + " (expected: one that is open to clients)"));
        return send(open, Optional.of(subject), key, message);
    }

    /** Lets time pass: timers run in their order, idle instances close, and messages time out. */
    public void advance(Duration time) {
        LockOptions.require(!time.isNegative(), "time", time, "zero or more");
        host.advance(time);
    }

    /** Moves the entities to another host: closes all instances, and raises the token. */
    public void move() {
        host.move();
    }

    private Future<R> send(TypedMessages<M, R> known, Optional<String> caller, String key, M message) {
        return host.request(
                        known, caller, EntityArgs.requireKey(key), type.forms().write(message))
                .map(known::readReply);
    }
}
