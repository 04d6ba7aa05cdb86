package dev.carabiner;

import dev.carabiner.internal.mapping.TypedMessages;
import dev.carabiner.internal.protocol.PartitionLocks;
import java.util.Objects;
import java.util.Optional;

/**
 * Names a kind of entities, and the types of their messages and replies. Hosts and senders share it,
 * usually as a constant. Immutable.
 *
 * <p>A type may be a record, a sealed interface of records, {@code boolean}, {@code int},
 * {@code long}, {@code double}, {@code String}, an enum, {@code UUID}, {@code Instant},
 * {@code LocalDate}, {@code OffsetDateTime}, {@code Duration}, {@code byte[]} or {@code BigDecimal}.
 * A component of a record may also be an {@code Optional}, a {@code List}, a {@code Set}, or a
 * {@code Map} with {@code String} keys. No value is null, except a reply of the type {@code Void}.
 *
 * <p>Values travel as JSON, such as {@code {"type":"Deposit","amount":10}}. A host refuses a
 * message with a field that it does not know. So leave a new {@code Optional} component empty until all
 * hosts know it. A sender ignores unknown fields of a reply.
 *
 * @param <M> the type of the messages
 * @param <R> the type of the replies
 */
public final class EntityType<M, R> {
    private final String name;
    private final Class<M> messageType;
    private final Class<R> replyType;
    private final Optional<Class<? extends M>> clientMessageType;
    private final TypedMessages<M, R> forms;

    private EntityType(
            String name, Class<M> messageType, Class<R> replyType, Optional<Class<? extends M>> clientMessageType) {
        this.name = name;
        this.messageType = messageType;
        this.replyType = replyType;
        this.clientMessageType = clientMessageType;
        this.forms = TypedMessages.of(messageType, replyType);
    }

    /**
     * Returns a type whose entities only members can reach.
     *
     * @param name 1 to 450 bytes of UTF-8
     * @throws IllegalArgumentException if the name is out of range, or a type cannot be carried. The
     *     message names the component
     */
    public static <M, R> EntityType<M, R> of(String name, Class<M> messages, Class<R> replies) {
        var _ = PartitionLocks.ofEntities(name, 1); // Checks the name.
        Objects.requireNonNull(messages, "messages: null (expected: a class)");
        Objects.requireNonNull(replies, "replies: null (expected: a class)");
        LockOptions.require(!messages.equals(Void.class), "messages", messages, "a type that has values");
        return new EntityType<>(name, messages, replies, Optional.empty());
    }

    /**
     * Returns the same type, whose hosts also take these messages from clients. A client needs the
     * scope {@code entity:send}. Only the type that a host was given counts.
     *
     * @param messages the type of all messages, or one branch or case of a sealed interface
     * @throws IllegalArgumentException if the name contains a slash, which scopes put before the key
     */
    public EntityType<M, R> openToClients(Class<? extends M> messages) {
        LockOptions.require(!name.contains("/"), "name", name, "no slash in entities that are open to clients");
        LockOptions.require(
                messageType.isAssignableFrom(messages), "messages", messages, "a subtype of " + messageType);
        return new EntityType<>(name, messageType, replyType, Optional.of(messages));
    }

    /** The name of the entities. */
    public String name() {
        return name;
    }

    /** The type of all messages. */
    public Class<M> messageType() {
        return messageType;
    }

    /** The type of the replies. */
    public Class<R> replyType() {
        return replyType;
    }

    TypedMessages<M, R> forms() {
        return forms;
    }

    /** Empty if clients may send nothing. */
    Optional<TypedMessages<M, R>> formsOfClients() {
        return clientMessageType.map(forms::only);
    }

    @Override
    public String toString() {
        return name + " (" + messageType.getSimpleName() + " to " + replyType.getSimpleName() + ")";
    }
}
