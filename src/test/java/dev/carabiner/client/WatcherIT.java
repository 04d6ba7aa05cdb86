package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what listeners get from a read. {@code ConformanceIT} tests that reads happen in time. */
@ExtendWith(VertxExtension.class)
final class WatcherIT {
    private final JsonObject state = new JsonObject();
    private final List<JsonObject> resumed = new ArrayList<>();
    private final Watcher watcher;
    private Optional<ErrorCode> refusal = Optional.empty();

    WatcherIT(Vertx vertx) {
        watcher = new Watcher(vertx, (op, args, outcome) -> answer(outcome), (event, data) -> {
            assertThat(event).isEqualTo(Watcher.RESUMED);
            resumed.add(data.getJsonObject("state"));
        });
        watcher.startAgain();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock:orders/1", "locks:orders/"})
    void readAgain_afterALostEvent_tellsTheStateOfThatTopicOnce(String topic) {
        hold(topic);
        state.put("ring", version(1));
        start(topic, "ring");
        watcher.onEvent("lock.changed", change("orders/1", 7, "granted"));

        watcher.readAgain(); // The lock is free, as it was at the start.
        watcher.readAgain();

        assertThat(resumed).containsExactly(new JsonObject().put(topic, state.getValue(topic)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock:orders/1", "locks:orders/"})
    void readAgain_afterAllEvents_tellsNothing(String topic) {
        hold(topic, 6);
        state.put("ring", version(1));
        start(topic, "ring");
        watcher.onEvent("lock.changed", change("orders/1", 6, "expired"));
        watcher.onEvent("lock.changed", change("orders/1", 7, "granted"));
        watcher.onEvent("lock.changed", change("other", 8, "granted"));
        watcher.onEvent("ring.changed", version(2));
        hold(topic, 7);
        state.put("ring", version(2));

        watcher.readAgain();

        assertThat(resumed).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"UNAVAILABLE", "INTERNAL", "TOO_MANY"})
    void readAgain_thatFails_keepsTheWatch(ErrorCode code) {
        state.put("members", version(1));
        start("members");
        state.put("members", version(2));
        refusal = Optional.of(code);
        watcher.readAgain();
        refusal = Optional.empty();

        watcher.readAgain();

        assertThat(resumed).containsExactly(state);
    }

    @Test
    void start_ofAWatchedTopicThatMissedAnEvent_tellsTheListenersToo() {
        hold("lock:orders/1", 6);
        start("lock:orders/1");
        hold("lock:orders/1", 7);

        start("lock:orders/1");

        assertThat(resumed).containsExactly(state);
    }

    @Test
    void readAgain_leavesOutATopicThatItsCallerReadsByItself() {
        hold("lock:orders/1", 6);
        JsonObject args = JsonObject.of("topics", JsonArray.of("lock:orders/1"));
        answer(watcher.following("watch.start", args, Watcher.Polling.BY_CALLER, new IgnoredOutcome()));
        hold("lock:orders/1", 7);

        watcher.readAgain();
        assertThat(resumed).isEmpty();

        watcher.startAgain();
        assertThat(resumed).hasSize(1);
    }

    private void start(String... topics) {
        JsonObject args = new JsonObject().put("topics", new JsonArray(List.of(topics)));
        answer(watcher.following("watch.start", args, Watcher.Polling.BY_WATCHER, new IgnoredOutcome()));
    }

    private void answer(Request.Outcome outcome) {
        refusal.ifPresentOrElse(
                code -> outcome.failed(new OperationFailure(code, "as the test says")),
                () -> outcome.succeeded(new JsonObject().put("state", state.copy())));
    }

    private void hold(String topic, long... tokens) {
        JsonArray holders = new JsonArray();
        Arrays.stream(tokens).forEach(token -> holders.add(new JsonObject().put("token", token)));
        JsonObject lock = new JsonObject().put("lock", "orders/1").put("holders", holders);
        state.put(topic, topic.startsWith("locks:") ? new JsonObject().put("locks", JsonArray.of(lock)) : lock);
    }

    private static JsonObject change(String lock, long token, String cause) {
        return new JsonObject().put("lock", lock).put("token", token).put("cause", cause);
    }

    private static JsonObject version(long version) {
        return new JsonObject().put("version", version);
    }
}
