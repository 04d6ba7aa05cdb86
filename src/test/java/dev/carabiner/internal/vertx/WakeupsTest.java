package dev.carabiner.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class WakeupsTest {
    @Test
    void runOn_anIdleLoop_wakesItEachTime(Vertx vertx) throws TimeoutException {
        Context here = Contexts.create(vertx);
        Context there = Contexts.create(vertx);
        for (int i = 0; i < 100; i++) {
            Promise<Context> ran = Promise.promise();
            here.runOnContext(now -> Wakeups.runOn(there, () -> ran.complete(Vertx.currentContext())));

            assertThat(ran.future().await(30, TimeUnit.SECONDS)).isSameAs(there);
        }
    }

    @Test
    void runOn_betweenOtherTasks_keepsTheirOrder(Vertx vertx) throws TimeoutException {
        Context there = Contexts.create(vertx);
        List<String> order = new ArrayList<>();
        Promise<List<String>> done = Promise.promise();
        Contexts.create(vertx).runOnContext(now -> {
            Wakeups.runOn(there, () -> order.add("granted"));
            there.runOnContext(then -> order.add("lost"));
            Wakeups.runOn(there, () -> done.complete(order));
        });

        assertThat(done.future().await(30, TimeUnit.SECONDS)).containsExactly("granted", "lost");
    }
}
