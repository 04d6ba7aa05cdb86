package dev.carabiner.internal.entities.messaging;

import dev.carabiner.Member;
import dev.carabiner.internal.entities.EntityObserver;
import dev.carabiner.internal.keyed.KeyedMember;
import dev.carabiner.internal.keyed.KeyedRequest;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.EntityArgs;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;

/** Asks all members whether they host entities of a name. Owned by one context. */
final class HostSurvey {
    private static final DeliveryOptions QUESTION = new DeliveryOptions().setSendTimeout(2_000);
    private static final String OPEN = "open";

    private final KeyedMember member;
    private final Context context;

    HostSurvey(KeyedMember member, Context context) {
        this.member = member;
        this.context = context;
    }

    /** Returns what a host answers. */
    static JsonObject response(EntityObserver.Levels levels, boolean isOpen) {
        return JsonObject.of(
                "partitions",
                levels.partitions(),
                "instances",
                levels.instances(),
                "waiting",
                levels.waiting(),
                OPEN,
                isOpen);
    }

    /** Returns the responses of the hosts that respond, each with the name of its member. */
    Future<List<JsonObject>> levels(String entity) {
        List<Future<JsonObject>> responses = ask(EntityAddresses.forLevels(entity));
        return Future.join(responses)
                .transform(all -> Future.succeededFuture(responses.stream()
                        .filter(Future::succeeded)
                        .map(Future::result)
                        .toList()));
    }

    /** Succeeds as soon as one host says that it is open to clients. */
    Future<Void> requireOpen(String entity) {
        String address = EntityAddresses.forLevels(entity);
        List<Future<JsonObject>> responses = ask(address);
        List<Future<Void>> open = responses.stream()
                .map(response -> response.compose(host ->
                        host.getBoolean(OPEN) ? Future.<Void>succeededFuture() : Future.failedFuture("not open")))
                .toList();
        Future<?> any = open.isEmpty() ? Future.failedFuture("no member") : Future.any(open);
        return any.<Void>mapEmpty().recover(none -> {
            boolean allHaveSaid = responses.stream()
                    .allMatch(response -> response.succeeded()
                            || String.valueOf(response.cause().getMessage()).contains(KeyedMember.noConsumer(address)));
            return Future.failedFuture(
                    allHaveSaid
                            ? BadRequests.of(
                                    "entity", entity, "entities that a member hosts, and has opened to clients")
                            : EntityArgs.notDelivered("no member that responds hosts these entities for clients"));
        });
    }

    private List<Future<JsonObject>> ask(String address) {
        KeyedRequest question = new KeyedRequest(address, "", null, QUESTION, false, false);
        return member.view().members().stream().map(to -> ask(to, question)).toList();
    }

    private Future<JsonObject> ask(Member to, KeyedRequest question) {
        return member.transport(context)
                .send(to.id(), question, 0, question.timeoutMillis())
                .map(reply ->
                        JsonObject.of("member", to.name()).mergeIn((JsonObject) Objects.requireNonNull(reply.body())));
    }
}
