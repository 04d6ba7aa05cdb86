package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

final class WatchedMembersTest {
    private static JsonObject list(boolean quorum, boolean reachable) {
        JsonArray members = JsonArray.of(JsonObject.of("reachable", reachable));
        return JsonObject.of("version", 1, "quorum", quorum, "members", members);
    }

    private static WatchedState read(JsonObject list) {
        return new WatchedState("members", JsonObject.of("state", JsonObject.of("members", list)));
    }

    @Test
    void matches_afterAChangeWithinOneVersion_onlyIfItsEventCame() {
        WatchedState known = read(list(true, true));
        assertThat(known.matches(read(list(true, false)))).isFalse();
        assertThat(known.matches(read(list(false, true)))).isFalse();

        known.apply("members.changed", list(false, false));

        assertThat(known.matches(read(list(false, false)))).isTrue();
    }
}
