package dev.carabiner.internal.mapping;

import dev.carabiner.ErrorCode;
import dev.carabiner.KeyedException;
import dev.carabiner.OperationFailure;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The JSON forms of the messages and replies of one type of entities. Immutable.
 *
 * @param <M> the type of the messages
 * @param <R> the type of the replies
 */
public final class TypedMessages<M, R> {
    private static final Cache MESSAGES = new Cache(type -> JsonMapping.of("message", type));
    private static final Cache REPLIES = new Cache(JsonMapping::ofReply);

    private final Class<M> messageType;
    private final JsonMapping<M> messages;
    private final JsonMapping<R> replies;

    private TypedMessages(Class<M> messageType, JsonMapping<M> messages, JsonMapping<R> replies) {
        this.messageType = messageType;
        this.messages = messages;
        this.replies = replies;
    }

    /** Returns the JSON forms of these types. Throws {@link IllegalArgumentException} if one has none. */
    @SuppressWarnings("unchecked") // Each mapping is stored under its own class.
    public static <M, R> TypedMessages<M, R> of(Class<M> messages, Class<R> replies) {
        return new TypedMessages<>(
                messages, (JsonMapping<M>) MESSAGES.get(messages), (JsonMapping<R>) REPLIES.get(replies));
    }

    /** Returns a copy that accepts only messages of this subtype, also where they are nested. */
    public TypedMessages<M, R> only(Class<? extends M> branch) {
        Predicate<Class<?>> known = leaf -> branch.isAssignableFrom(leaf) || !messageType.isAssignableFrom(leaf);
        return new TypedMessages<>(messageType, JsonMapping.of("message", messageType, known), replies);
    }

    /** Returns the JSON. Throws {@link IllegalArgumentException} if a component is null or out of range. */
    public Object write(M message) {
        return Objects.requireNonNull(messages.write(message));
    }

    /** Reads a message. Throws {@code bad_request} if the JSON does not fit its type. */
    public M read(@Nullable Object json) {
        return Objects.requireNonNull(messages.read(json));
    }

    public @Nullable Object writeReply(@Nullable R reply) {
        return replies.write(reply);
    }

    /** Reads a reply. Throws {@link KeyedException} if the host has a type that this sender cannot read. */
    @SuppressWarnings("NullAway") // Null is the one value of Void.
    public R readReply(@Nullable Object json) {
        try {
            return replies.read(json);
        } catch (OperationFailure unreadable) {
            throw new KeyedException(
                    KeyedException.Reason.HANDLER,
                    ErrorCode.INTERNAL.status(),
                    "the message was handled, but its reply cannot be read: " + unreadable.getMessage());
        }
    }

    /**
     * Callers may ask for the entities of a type with each request. A mapping stays only while it is
     * in use, because it keeps two class loaders alive: ours, and that of its type.
     */
    private static final class Cache {
        private final Function<Class<?>, JsonMapping<?>> factory;
        private final Map<Class<?>, WeakReference<JsonMapping<?>>> byType =
                Collections.synchronizedMap(new WeakHashMap<>());

        Cache(Function<Class<?>, JsonMapping<?>> factory) {
            this.factory = factory;
        }

        JsonMapping<?> get(Class<?> type) {
            WeakReference<JsonMapping<?>> known = byType.get(type);
            JsonMapping<?> mapping = known == null ? null : known.get();
            if (mapping == null) {
                mapping = factory.apply(type);
                byType.put(type, new WeakReference<>(mapping));
            }
            return mapping;
        }
    }
}
