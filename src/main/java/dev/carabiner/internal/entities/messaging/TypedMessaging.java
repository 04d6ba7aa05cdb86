package dev.carabiner.internal.entities.messaging;

import dev.carabiner.Entity;
import dev.carabiner.EntityContext;
import dev.carabiner.ErrorCode;
import dev.carabiner.KeyedException;
import dev.carabiner.PartitionHandler;
import dev.carabiner.Partitions;
import dev.carabiner.TypedEntities;
import dev.carabiner.TypedEntity;
import dev.carabiner.internal.entities.typed.TypedInstance;
import dev.carabiner.internal.mapping.TypedMessages;
import dev.carabiner.internal.protocol.EntityArgs;
import dev.carabiner.internal.protocol.JsonBudget;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Typed entities at a member, on top of the untyped ones. May be used from any context.
 *
 * @param <M> the type of the messages
 * @param <R> the type of the replies
 */
public final class TypedMessaging<M, R> implements TypedEntities<M, R> {
    /** The most that a parsed message counts for, so that the widest one fits the smallest heap. */
    private static final int PARSED_LIMIT = 12 << 20;

    private final TypedMessages<M, R> messages;
    private final EntityMessaging entities;

    public TypedMessaging(TypedMessages<M, R> messages, EntityMessaging entities) {
        this.messages = messages;
        this.entities = entities;
    }

    /** Hosts entities on the context of the caller, as {@link EntityMessaging#host} does. */
    public void host(
            Function<EntityContext, Future<? extends TypedEntity<M, R>>> factory,
            Optional<TypedMessages<M, R>> ofClients,
            Function<PartitionHandler, Partitions> join) {
        EntityInbox.Reader ofMembers = delivery -> {
            Function<Entity, Future<Object>> call =
                    TypedInstance.read(messages, PackedJson.unpack(delivery.body()), Optional.empty());
            return (entity, answerable) -> call.apply(entity).map(PackedJson::pack);
        };

        entities.host(TypedInstance.factory(factory), ofMembers, ofClients.map(TypedMessaging::readerOfClients), join);
    }

    private static <M, R> EntityInbox.Reader readerOfClients(TypedMessages<M, R> open) {
        return delivery -> {
            ClientMessage message = ClientMessage.decode(delivery.body());
            Function<Entity, Future<Object>> call =
                    TypedInstance.read(open, message.json(), Optional.of(message.caller()));
            return new EntityInbox.Weighed(
                    (entity, answerable) -> call.apply(entity).map(ClientMessage::encodeReply),
                    (int) Math.min(JsonBudget.countedBytes(message.json()), PARSED_LIMIT));
        };
    }

    @Override
    public Future<R> request(String key, M message, Duration timeout) {
        DeliveryOptions delivery = new DeliveryOptions().setSendTimeout(EntityArgs.requireMillis(timeout));
        return entities.request(key, PackedJson.pack(messages.write(message)), delivery)
                .map(reply -> messages.readReply(unpackReply(reply.body())));
    }

    private static @Nullable Object unpackReply(@Nullable Object body) {
        try {
            return PackedJson.unpack(body);
        } catch (IllegalArgumentException untyped) {
            throw new KeyedException(
                    KeyedException.Reason.HANDLER, ErrorCode.INTERNAL.status(), String.valueOf(untyped.getMessage()));
        }
    }

    @Override
    public Future<Void> ready() {
        return entities.ready();
    }

    @Override
    public Future<Void> close() {
        return entities.close();
    }
}
