package dev.carabiner.client;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Keeps the watched topics, and watches them again over each new socket. It stores topics as the
 * caller wrote them; the member checks their form. Owned by the context of the link.
 *
 * <p>Events can be lost on an open socket too, so it reads the application's topics again every 5 s (rule R5),
 * and notifies the listeners of each topic whose state differs from the one they know.
 */
final class Watcher {
    /** The event when topics are watched again: {@code {watching, state}}, as in a response. */
    static final String RESUMED = "watch.resumed";
    /** The event when the member has refused topics for good: {@code {topics, error}}. */
    static final String ENDED = "watch.ended";

    /** The most topics in one request: a topic may take 1 KiB, and a request must fit a frame. */
    private static final int TOPIC_LIMIT = 20;

    private static final long RETRY_DELAY_MILLIS = 1_000;
    private static final long READ_INTERVAL_MILLIS = 5_000;
    private static final Set<ErrorCode> RETRIED = Set.of(ErrorCode.UNAVAILABLE, ErrorCode.INTERNAL, ErrorCode.TOO_MANY);

    private final Vertx vertx;
    private final RequestSender sender;
    private final BiConsumer<String, JsonObject> events;

    private final Map<String, WatchedState> topics = new LinkedHashMap<>();
    /** The topics whose state the listeners have not got since the socket changed. */
    private final Set<String> interrupted = new HashSet<>();

    /** The topics of the application. The client's elections and partitions read their own at their own pace. */
    private final Set<String> polled = new HashSet<>();

    private OptionalLong readTimer = OptionalLong.empty();
    /** Counts sockets, so that responses and retries of an earlier one are ignored. */
    private long socket;

    /** Sends a request to the member. */
    interface RequestSender {
        void send(String op, JsonObject args, Request.Outcome outcome);
    }

    /** Who reads a topic again, to notice lost events. */
    enum Polling {
        BY_WATCHER,
        BY_CALLER
    }

    Watcher(Vertx vertx, RequestSender sender, BiConsumer<String, JsonObject> events) {
        this.vertx = vertx;
        this.sender = sender;
        this.events = events;
    }

    /**
     * Tracks the topics of a caller's request.
     *
     * @return the outcome to use for the request; it passes the response on to {@code caller}
     */
    Request.Outcome following(String op, JsonObject args, Polling polling, Request.Outcome caller) {
        List<String> named = named(args);
        if (op.equals(Op.WATCH_START.label())) {
            return new Followed(result -> started(named, polling, result), caller);
        }
        if (op.equals(Op.WATCH_STOP.label())) {
            stopped(named); // Again after the response, because a start may be in flight.
            return new Followed(result -> stopped(named), caller);
        }
        return caller;
    }

    private record Followed(Consumer<JsonObject> first, Request.Outcome then) implements Request.Outcome {
        @Override
        public void succeeded(JsonObject result) {
            first.accept(result);
            then.succeeded(result);
        }

        @Override
        public void failed(OperationFailure failure) {
            then.failed(failure);
        }
    }

    /** The topics in the arguments, without values that are not text. The member refuses those. */
    private static List<String> named(JsonObject args) {
        if (!(args.getValue("topics") instanceof JsonArray array)) {
            return List.of();
        }
        return array.stream()
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .toList();
    }

    private void started(List<String> some, Polling polling, JsonObject result) {
        // Only this caller gets the response. Listeners may have watched some of the topics before.
        resumed(some, result);
        some.forEach(topic -> topics.computeIfAbsent(topic, added -> new WatchedState(added, result)));
        if (polling == Polling.BY_WATCHER) {
            polled.addAll(some);
        }
        if (readTimer.isEmpty()) {
            readTimer = OptionalLong.of(vertx.setPeriodic(READ_INTERVAL_MILLIS, due -> readAgain()));
        }
    }

    private void stopped(List<String> some) {
        some.forEach(topics::remove);
        some.forEach(interrupted::remove);
        some.forEach(polled::remove);
    }

    /** Applies an event that the listeners receive. */
    void onEvent(String event, JsonObject data) {
        topics.values().forEach(known -> known.apply(event, data));
    }

    /** Watches all topics again over a new socket. */
    void startAgain() {
        socket++;
        interrupted.addAll(topics.keySet());
        startInParts(List.copyOf(topics.keySet()));
    }

    /** Reads the topics again, except those that are still being started over a new socket. */
    void readAgain() {
        startInParts(topics.keySet().stream()
                .filter(topic -> polled.contains(topic) && !interrupted.contains(topic))
                .toList());
    }

    private void startInParts(List<String> all) {
        for (int from = 0; from < all.size(); from += TOPIC_LIMIT) {
            startAgain(all.subList(from, Math.min(all.size(), from + TOPIC_LIMIT)));
        }
    }

    private void startAgain(List<String> part) {
        List<String> wanted = stillWatched(part);
        if (wanted.isEmpty()) {
            return;
        }
        long sentOver = socket;
        sender.send(Op.WATCH_START.label(), new JsonObject().put("topics", array(wanted)), new Request.Outcome() {
            @Override
            public void succeeded(JsonObject result) {
                if (sentOver == socket) {
                    resumed(wanted, result);
                }
            }

            @Override
            public void failed(OperationFailure failure) {
                if (sentOver == socket) {
                    refused(wanted, failure);
                }
            }
        });
    }

    private void resumed(List<String> part, JsonObject result) {
        List<String> missed = new ArrayList<>();
        for (String topic : stillWatched(part)) {
            WatchedState now = new WatchedState(topic, result);
            WatchedState known = topics.put(topic, now);
            if (interrupted.remove(topic) || known == null || !known.matches(now)) {
                missed.add(topic);
            }
        }
        if (!missed.isEmpty()) {
            JsonObject state = result.getJsonObject("state", new JsonObject()).copy();
            state.getMap().keySet().retainAll(missed);
            events.accept(
                    RESUMED, new JsonObject().put("watching", array(missed)).put("state", state));
        }
    }

    private void refused(List<String> part, OperationFailure failure) {
        if (RETRIED.contains(failure.code())) {
            long sentOver = socket;
            long _ = vertx.setTimer(RETRY_DELAY_MILLIS, again -> {
                if (sentOver == socket) {
                    // The others wait for the next read: a member holds back events while it reads.
                    startAgain(part.stream().filter(interrupted::contains).toList());
                }
            });
            return;
        }
        List<String> ended = stillWatched(part);
        if (!ended.isEmpty()) {
            stopped(ended);
            events.accept(ENDED, new JsonObject().put("topics", array(ended)).put("error", failure.toJson()));
        }
    }

    private List<String> stillWatched(List<String> some) {
        return some.stream().filter(topics::containsKey).toList();
    }

    private static JsonArray array(List<String> texts) {
        return new JsonArray(new ArrayList<>(texts));
    }

    /** Stops watching all topics. */
    void close() {
        socket++;
        topics.clear();
        interrupted.clear();
        polled.clear();
        readTimer.ifPresent(vertx::cancelTimer);
    }
}
