package dev.carabiner.client;

import dev.carabiner.EntityType;
import dev.carabiner.ErrorCode;
import dev.carabiner.KeyedException;
import dev.carabiner.KeyedException.Reason;
import dev.carabiner.OperationFailure;
import dev.carabiner.TypedEntities;
import dev.carabiner.internal.mapping.TypedMessages;
import dev.carabiner.internal.protocol.EntityArgs;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;

/** Sends to entities through a gateway, and fails as a member's own request would. */
final class RemoteEntities<M, R> implements TypedEntities<M, R> {
    private final ReconnectingSocket link;
    private final String name;
    private final TypedMessages<M, R> messages;

    RemoteEntities(ReconnectingSocket link, EntityType<M, R> type) {
        this.link = link;
        this.name = type.name();
        this.messages = TypedMessages.of(type.messageType(), type.replyType());
    }

    @Override
    public Future<R> request(String key, M message, Duration timeout) {
        JsonObject args = JsonObject.of(
                "entity",
                name,
                "key",
                EntityArgs.requireKey(key),
                "message",
                messages.write(message),
                "wait",
                EntityArgs.requireMillis(timeout));
        return link.call(Op.ENTITY_REQUEST.label(), args)
                .recover(failure ->
                        Future.failedFuture(failure instanceof OperationFailure known ? translate(known) : failure))
                .map(result -> messages.readReply(result.getValue("reply")));
    }

    private static KeyedException translate(OperationFailure failure) {
        Reason reason = switch (failure.code()) {
            case CONFLICT -> Reason.HANDLER;
            case BAD_REQUEST ->
                failure.details().getString("field", "").startsWith("message") ? Reason.HANDLER : Reason.UNAVAILABLE;
            case INTERNAL ->
                failure.details().getBoolean(EntityArgs.DELIVERED, false) ? Reason.HANDLER : Reason.TIMEOUT;
            case TOO_LARGE -> Reason.TOO_LARGE;
            case UNAVAILABLE, TOO_MANY, UNAUTHENTICATED, FORBIDDEN -> Reason.UNAVAILABLE;
            default -> Reason.TIMEOUT;
        };
        int code = reason == Reason.TIMEOUT
                ? ErrorCode.TIMEOUT.status()
                : failure.code().status();
        return new KeyedException(reason, code, String.valueOf(failure.getMessage()));
    }

    @Override
    public Future<Void> ready() {
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> close() {
        return Future.succeededFuture();
    }
}
