package dev.carabiner.internal.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MemberUpdatesTest {
    private final List<JsonObject> sent = new ArrayList<>();
    private JsonObject welcome = members("a", "b");
    private final MemberUpdates updates = new MemberUpdates(
            Duration.ofNanos(20), () -> Optional.of(Future.succeededFuture(welcome)), (name, data) -> sent.add(data));

    private static JsonObject members(Object... urls) {
        return JsonObject.of("members", JsonArray.of(urls));
    }

    @Test
    void tick_afterTheInterval_sendsAChangeOnce_butNoEmptyList() {
        updates.startFrom(welcome, 0);
        welcome = members("b", "d");
        updates.tick(19);
        assertThat(sent).isEmpty();

        updates.tick(20);
        updates.tick(40);
        welcome = members();
        updates.tick(60);

        assertThat(sent).containsExactly(members("b", "d"));
    }

    @Test
    void tick_forAClientThatHasNotAsked_sendsNothing() {
        updates.tick(100);

        assertThat(sent).isEmpty();
    }
}
