package dev.carabiner.internal.entities.messaging;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.entities.EntityFailures;
import dev.carabiner.internal.keyed.KeyedMessaging;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.EntityArgs;
import dev.carabiner.internal.protocol.JsonBudget;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Carries out the operations on entities for the gateways. It has a context of its own, so that a
 * flood of messages delays no renewal. Each future completes on the context of its caller.
 */
public final class EntityRequests {

    /** Callers choose the names, so the member forgets the routes of those that are not used. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    private final Vertx vertx;
    private final KeyedMessaging messaging;
    private final Context context;
    private final HostSurvey survey;
    private final JsonBudget queued = JsonBudget.ofHeap(16);

    // Owned by that context.
    private final Map<String, Name> names = new HashMap<>();
    private final RequestShares shares = new RequestShares(Runtime.getRuntime().maxMemory() / 16);

    /** The entities of one name, while clients send to them. */
    private static final class Name {
        final EntityMessaging entities;
        final Future<Void> hosted;
        int inFlight;
        boolean used;

        Name(EntityMessaging entities, Future<Void> hosted) {
            this.entities = entities;
            this.hosted = hosted;
        }
    }

    public EntityRequests(Vertx vertx, KeyedMessaging messaging) {
        this.vertx = vertx;
        this.messaging = messaging;
        this.context = Contexts.createLasting(vertx);
        this.survey = new HostSurvey(messaging.member(), context);
    }

    /** Returns the result of {@code entity.request}. Never sends a message that may have arrived again. */
    public Future<JsonObject> request(EntityArgs args, String caller) {
        Runnable dequeued = queued.take(Op.ENTITY_REQUEST.label(), args.message());
        return CallerPromise.call(vertx, context, () -> {
            dequeued.run();
            return send(args, caller, new ClientMessage(caller, args.message()).encode());
        });
    }

    /** Returns the result of {@code entity.hosts}. */
    public Future<JsonObject> hosts(String entity) {
        return CallerPromise.call(
                vertx,
                context,
                () -> survey.levels(entity)
                        .map(hosts -> JsonObject.of("entity", entity, "hosts", new JsonArray(hosts))));
    }

    private Future<JsonObject> send(EntityArgs args, String caller, Buffer message) {
        Runnable giveBack = shares.take(caller, args.entity(), args.key(), message.length());
        Name known = names.get(args.entity());
        Name name = known == null ? begin(args.entity()) : known;
        name.used = true;
        name.inFlight++;
        DeliveryOptions delivery =
                new DeliveryOptions().setSendTimeout(args.maxWait().toMillis());
        String key = args.key(); // Retain no parsed JSON, which can take twenty times the memory of its text.
        return name.hosted
                .compose(now -> name.entities
                        .request(key, message, delivery)
                        .recover(failure -> Future.failedFuture(forClient(failure))))
                .map(reply -> OwnJson.object((Buffer) reply.body()))
                .andThen(outcome -> {
                    name.inFlight--;
                    giveBack.run();
                });
    }

    private Name begin(String entity) {
        EntityMessaging entities = EntityMessaging.forClients(messaging, entity);
        Name name = new Name(entities, survey.requireOpen(entity));
        names.put(entity, name);
        name.hosted.onComplete(hosted -> forgetWhenIdle(entity, name), unknown -> names.remove(entity));
        return name;
    }

    private void forgetWhenIdle(String entity, Name name) {
        name.used = false;
        new ContextTimers(context).after(IDLE_TIMEOUT, () -> {
            if (name.used || name.inFlight > 0) {
                forgetWhenIdle(entity, name);
            } else {
                names.remove(entity);
                name.entities.forgetSender(context);
            }
        });
    }

    /** Leaves out what a failure tells of the entity's code or its store. */
    private static OperationFailure forClient(Throwable failure) {
        String text = String.valueOf(failure.getMessage());
        if (failure instanceof ReplyException response) {
            if (response.failureCode() == ErrorCode.CONFLICT.status()) {
                return new OperationFailure(ErrorCode.CONFLICT, text);
            }
            if (response.failureCode() == ErrorCode.BAD_REQUEST.status()) {
                return BadRequests.about(text.split(": ", 2)[0], text);
            }
            return new OperationFailure(
                    ErrorCode.INTERNAL,
                    "the entity has failed, and may have had an effect; see the log of its host",
                    JsonObject.of(EntityArgs.DELIVERED, true));
        }
        if (failure instanceof OperationFailure ours && ours.code() == ErrorCode.UNAVAILABLE) {
            return text.contains(EntityFailures.NOT_LOADED)
                    ? EntityArgs.loadFailed(EntityFailures.NOT_LOADED + "; see the log of its host")
                    : EntityArgs.notDelivered(text);
        }
        return EntityArgs.outcomeUnknown(text);
    }
}
