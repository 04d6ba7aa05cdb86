package dev.carabiner.internal.operations;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.coordinator.Watches;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.Topic;
import dev.carabiner.internal.protocol.WatchArgs;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The topics that one session watches. The watch starts before the present state is read, so no
 * change is missed. Events that arrive during the read are buffered until the state has been sent,
 * so an older state never follows a newer event. An event may report a change that the state
 * already shows.
 */
final class SessionWatch implements Watches.Watcher {
    /** How many events are buffered while a state is read. */
    static final int BUFFER_LIMIT = 10_000;

    private final Watches watches;
    private final LockReads reads;
    private final Timers timers;
    private final Supplier<Principal> reader;
    private final BiConsumer<String, JsonObject> events;

    // Owned by the coordination context.
    /**
     * For each topic, the number of the latest {@code watch.start} that named it. A start that
     * fails removes only the topics that still have its number.
     */
    private final Map<Topic, Long> topics = new LinkedHashMap<>();

    private final ArrayDeque<Buffered> buffered = new ArrayDeque<>();
    private final TreeSet<Long> readsInFlight = new TreeSet<>();
    private long lastRead;
    private boolean ended;

    /** An event that waits for the reads up to the number {@code lastRead}. */
    private record Buffered(long lastRead, String event, JsonObject data) {}

    /** @param reader supplies the current principal of the session */
    SessionWatch(
            Watches watches,
            LockReads reads,
            Timers timers,
            Supplier<Principal> reader,
            BiConsumer<String, JsonObject> events) {
        this.watches = watches;
        this.reads = reads;
        this.timers = timers;
        this.reader = reader;
        this.events = events;
    }

    /** Carries out {@code watch.start}. Fails, and adds no topic, if a state cannot be read. */
    Future<JsonObject> start(WatchArgs args, LockReads.Reader caller) {
        if (ended) {
            return Future.failedFuture(sessionClosed());
        }
        List<Topic> added = args.topics().stream()
                .filter(topic -> !topics.containsKey(topic))
                .toList();
        if (topics.size() + added.size() > WatchArgs.MAX_TOPICS) {
            return Future.failedFuture(new OperationFailure(
                    ErrorCode.TOO_MANY,
                    "topics: " + (topics.size() + added.size()) + " watched (expected: at most " + WatchArgs.MAX_TOPICS
                            + " in one session)"));
        }
        long startNumber = beginRead();
        for (Topic topic : args.topics()) {
            topics.put(topic, startNumber);
            watches.start(this, topic);
        }
        return Future.succeededFuture(args.topics())
                .compose(topics -> reads.states(topics, caller))
                .andThen(read -> {
                    if (read.failed()) {
                        added.stream()
                                .filter(topic -> wasLastStartedBy(topic, startNumber))
                                .forEach(this::drop);
                    }
                    endReadSoon(startNumber);
                })
                .map(state -> watchedTopics().put("state", state));
    }

    /** Carries out {@code lock.get}. No newer event of a watched lock passes the response. */
    Future<JsonObject> get(LockName lock, LockReads.Reader caller) {
        if (topics.keySet().stream().noneMatch(topic -> includes(topic, lock))) {
            return reads.get(lock, caller);
        }
        long number = beginRead();
        return reads.get(lock, caller).andThen(read -> endReadSoon(number));
    }

    private static boolean includes(Topic topic, LockName lock) {
        return topic instanceof Topic.Locks locks
                ? lock.value().startsWith(locks.prefix())
                : topic.equals(new Topic.Lock(lock));
    }

    private boolean wasLastStartedBy(Topic topic, long startNumber) {
        Long last = topics.get(topic);
        return last != null && last == startNumber;
    }

    /** Carries out {@code watch.stop}. Ignores topics that are not watched. */
    JsonObject stop(WatchArgs args) {
        args.topics().forEach(this::drop);
        return watchedTopics();
    }

    private void drop(Topic topic) {
        topics.remove(topic);
        watches.stop(this, topic);
    }

    private JsonObject watchedTopics() {
        if (ended) {
            throw sessionClosed();
        }
        return new JsonObject()
                .put(
                        "watching",
                        new JsonArray(topics.keySet().stream().map(Topic::label).toList()));
    }

    private static OperationFailure sessionClosed() {
        return LockFailures.unavailable("the session is closed");
    }

    /** Stops watching all topics. The session receives no event afterwards. */
    void end() {
        ended = true;
        new ArrayList<>(topics.keySet()).forEach(this::drop);
        buffered.clear();
    }

    @Override
    public Principal reader() {
        return reader.get();
    }

    @Override
    public void onEvent(String event, JsonObject data) {
        if (ended) {
            return;
        }
        if (readsInFlight.isEmpty()) {
            events.accept(event, data);
        } else if (buffered.size() < BUFFER_LIMIT) {
            buffered.add(new Buffered(lastRead, event, data));
        }
        // Events beyond the limit are dropped. That is allowed, because events are only hints.
    }

    private long beginRead() {
        readsInFlight.add(++lastRead);
        return lastRead;
    }

    /** Deferred, so that the response is sent before the buffered events. */
    private void endReadSoon(long number) {
        timers.after(Duration.ZERO, () -> {
            readsInFlight.remove(number);
            while (!buffered.isEmpty() && readsInFlight.floor(buffered.element().lastRead()) == null) {
                Buffered next = buffered.remove();
                events.accept(next.event(), next.data());
            }
        });
    }
}
