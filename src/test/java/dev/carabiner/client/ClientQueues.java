package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ordering.CongestedQueue;
import dev.carabiner.ordering.LeaseOp;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adapts the queues of both clients to the contract of the ordering rule. */
public final class ClientQueues {
    private ClientQueues() {}

    /** The window is congested because nothing is taken from it until all requests have arrived. */
    public static List<LeaseOp> sendWindow(List<LeaseOp> arrivals) {
        SendWindow window = new SendWindow();
        for (int id = 0; id < arrivals.size(); id++) {
            window.add(id, new Request(arrivals.get(id).op(), arrivals.get(id).args(), 0, new IgnoredOutcome()));
        }
        List<LeaseOp> left = new ArrayList<>();
        for (Optional<Long> next = window.takeNext(); next.isPresent(); next = window.takeNext()) {
            left.add(arrivals.get(next.get().intValue()));
        }
        return left;
    }

    /** Returns a queue of the JavaScript client, which {@code ordering.js} drives. */
    public static CongestedQueue inJavaScript(String queue) {
        return scenarios -> {
            Process node = JavaScript.start("ordering.js", queue);
            try (BufferedReader output = node.inputReader()) {
                try (Writer input = node.outputWriter()) {
                    input.write(new JsonArray(
                                    scenarios.stream().map(ClientQueues::toJson).toList())
                            .encode());
                }
                List<String> lines = output.lines().toList();
                assertThat(node.waitFor()).as(String.join("\n", lines)).isZero();
                return lines.stream()
                        .filter(line -> line.startsWith("["))
                        .map(ClientQueues::parse)
                        .toList();
            } finally {
                node.destroyForcibly();
            }
        };
    }

    private static JsonArray toJson(List<LeaseOp> requests) {
        return new JsonArray(requests.stream()
                .map(request -> JsonObject.of("op", request.op(), "args", request.args()))
                .toList());
    }

    private static List<LeaseOp> parse(String line) {
        return new JsonArray(line)
                .stream()
                        .map(JsonObject.class::cast)
                        .map(request -> LeaseOp.of(request.getString("op"), request.getJsonObject("args")))
                        .toList();
    }
}
