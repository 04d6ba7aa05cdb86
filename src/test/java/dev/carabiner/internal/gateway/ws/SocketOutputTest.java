package dev.carabiner.internal.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.gateway.limits.ClientRates;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.ServerWebSocket;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class SocketOutputTest {
    private static final int FRAME = 1024;

    private final List<String> steps = new ArrayList<>();
    private final Promise<Void> read = Promise.promise();
    private boolean reading;

    /** Room admits requests, and a response between two fragments would break the protocol. */
    @Test
    void offer_whileTheQueueDrains_reportsRoomAfterTheLastFragment() {
        SocketLimits limits = new SocketLimits(
                FRAME,
                SocketTimeouts.DEFAULT,
                new ClientRates(OptionalInt.empty(), OptionalInt.empty()),
                BacklogBudget.ofHeap(),
                ResponseBudget.ofHeap(() -> {}),
                EventDispatcher.ofHeap());
        SocketOutput output = new SocketOutput(
                socket(),
                new EmbeddedChannel(),
                limits,
                new ReadBackpressure(() -> {}, () -> {}),
                () -> steps.add("room"),
                () -> steps.add("evicted"));
        assertThat(output.offer("x".repeat(100 * FRAME))).isTrue();

        reading = true;
        assertThat(output.offer("x".repeat(3 * FRAME))).isTrue();

        assertThat(steps).containsExactly("fragment", "fragment", "fragment", "room");
    }

    /** Returns a socket whose writes all complete with the first one after the client reads. */
    private ServerWebSocket socket() {
        return (ServerWebSocket) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ServerWebSocket.class},
                (socket, method, args) -> method.getName().equals("isClosed") ? false : write());
    }

    private Future<Void> write() {
        if (reading) {
            steps.add("fragment");
            read.tryComplete();
        }
        return read.future();
    }
}
