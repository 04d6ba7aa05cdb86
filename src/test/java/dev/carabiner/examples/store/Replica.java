package dev.carabiner.examples.store;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The copies in this process. It answers only requests that name the latest handover that it knows of. */
final class Replica extends VerticleBase {
    static final int FENCED = 409;

    /** The token {@code written} has put the value, and none below {@code fence} may put another. */
    record Entry(String value, long written, long fence) {
        static final Entry NONE = new Entry(null, 0, 0);

        static Entry of(JsonObject json) {
            return new Entry(json.getString("value"), json.getLong("written"), json.getLong("fence"));
        }

        Entry merge(Entry other) {
            Entry newer = other.written > written ? other : this;
            return new Entry(newer.value, newer.written, Math.max(fence, other.fence));
        }

        JsonObject toJson() {
            return JsonObject.of("value", value, "written", written, "fence", fence);
        }
    }

    final Map<String, Entry> entries = new HashMap<>();
    final Promise<Void> filled = Promise.promise();
    volatile Placement placement;

    private final String name;
    private final String process = UUID.randomUUID().toString();
    private volatile long handover;
    /** The goal of the last handover that copied. Other members may have resumed with it. */
    private Placement planned;

    Replica(String name, Placement none) {
        this.name = name;
        this.placement = none;
        this.planned = none;
    }

    /** Returns the replies of these members, in their order. */
    static Future<List<JsonObject>> ask(Vertx vertx, List<String> names, JsonObject request, Duration timeout) {
        DeliveryOptions options = new DeliveryOptions().setSendTimeout(timeout.toMillis());
        List<Future<JsonObject>> replies = names.stream()
                .map(to -> vertx.eventBus()
                        .<JsonObject>request("store/" + to, request, options)
                        .map(Message::body))
                .toList();
        return Future.all(replies).map(all -> all.list());
    }

    boolean isFrozen() {
        return handover != placement.handover();
    }

    @Override
    public Future<?> start() {
        return vertx.eventBus().consumer("store/" + name, this::serve).completion();
    }

    private void serve(Message<JsonObject> message) {
        JsonObject request = message.body();
        String op = request.getString("op");
        if (op.equals("freeze")) {
            handover = Math.max(handover, request.getLong("handover"));
        }
        if (request.getLong("handover") != handover || (request.containsKey("key") && isFrozen())) {
            message.fail(421, name + " follows the handover " + handover);
            return;
        }
        switch (op) {
            case "get" ->
                message.reply(entries.getOrDefault(request.getString("key"), Entry.NONE)
                        .toJson());
            case "put" -> put(message, request.getString("key"), Entry.of(request));
            case "freeze" ->
                message.reply(JsonObject.of(
                        "process", process, "placement", placement.toJson(), "planned", planned.toJson()));
            case "copy" ->
                copy(request).onComplete(sent -> message.reply(null), failure -> message.fail(500, failure.toString()));
            case "take" -> {
                request.getJsonObject("entries")
                        .forEach(copy ->
                                entries.merge(copy.getKey(), Entry.of((JsonObject) copy.getValue()), Entry::merge));
                message.reply(null);
            }
            case "resume" -> {
                placement = planned;
                entries.keySet().removeIf(key -> !placement.replicasOf(key).contains(name));
                filled.tryComplete();
                message.reply(null);
            }
            default -> message.fail(400, "op: " + op);
        }
    }

    private void put(Message<JsonObject> message, String key, Entry entry) {
        long fence = entries.getOrDefault(key, Entry.NONE).fence();
        if (entry.fence() < fence) {
            message.fail(FENCED, "token: " + entry.fence() + " (expected: at least " + fence + ")");
        } else {
            message.reply(entries.merge(key, entry, Entry::merge).toJson());
        }
    }

    /** Of the replicas that still have a key, the first sends it to each next replica that lacks it. */
    private Future<?> copy(JsonObject request) {
        Placement last = placement.read(request.getJsonObject("last"));
        planned = placement.read(request.getJsonObject("next"));
        List<String> survivors = last.survivorsIn(planned);
        Map<String, JsonObject> batches = new HashMap<>();
        entries.forEach((key, entry) -> {
            List<String> holders =
                    last.replicasOf(key).stream().filter(survivors::contains).toList();
            for (String target : planned.replicasOf(key)) {
                if (holders.indexOf(name) == 0 && !holders.contains(target)) {
                    batches.computeIfAbsent(target, first -> new JsonObject()).put(key, entry.toJson());
                }
            }
        });
        return Future.all(batches.keySet().stream()
                .map(target -> {
                    JsonObject take = JsonObject.of("op", "take", "handover", handover, "entries", batches.get(target));
                    return ask(vertx, List.of(target), take, Handover.STEP_TIMEOUT);
                })
                .toList());
    }
}
