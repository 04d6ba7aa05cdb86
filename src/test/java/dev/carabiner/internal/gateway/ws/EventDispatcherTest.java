package dev.carabiner.internal.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.protocol.LockEvents;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class EventDispatcherTest {
    @Test
    void pass_whileTheLoopIsBehind_dropsHintsButNoLoss(Vertx vertx) throws Exception {
        EventDispatcher dispatcher = new EventDispatcher(2);
        Context loop = vertx.getOrCreateContext();
        List<String> sent = new CopyOnWriteArrayList<>();

        // No event arrives while the loop runs this task.
        loop.runOnContext(now -> {
            List.of("a", "b", "c").forEach(hint -> dispatcher.pass(loop, LockEvents.CHANGED, () -> sent.add(hint)));
            dispatcher.pass(loop, LockEvents.LOST, () -> sent.add("lost"));
        });
        Await.until("the loss is sent", () -> sent.contains("lost"));
        dispatcher.pass(loop, LockEvents.CHANGED, () -> sent.add("d"));
        Await.until("hints pass again", () -> sent.contains("d"));

        assertThat(sent).containsExactly("a", "b", "lost", "d");
    }
}
