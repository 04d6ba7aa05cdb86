package dev.carabiner.bench;

import dev.carabiner.bench.driver.Order;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;

/** Measures a request to the owner of a key beside a plain event bus request to the same member. */
record MessageBench(Stage stage, List<BenchProcess> members) {
    // Messages do not pass the leader, so the callers stay on one member.
    private static final int SELF = 0;
    private static final int OTHER = 1;

    static void run(Stage stage) throws Exception {
        MeasuredCluster cluster = stage.clusters().started(Setup.CARABINER);
        cluster.askAll(Order.CONSUME.json());
        MessageBench bench = new MessageBench(stage, cluster.members());
        bench.play(OTHER, 1, stage.rounds().warmUp().dividedBy(3));
        bench.play(SELF, 1, Duration.ZERO);
        for (int callers : stage.ifFull(16, 64)) {
            bench.play(OTHER, callers, Duration.ZERO);
        }
    }

    private void play(int to, int callers, Duration warmUp) throws Exception {
        String name = members.get(to).ask(Order.DESCRIBE.json()).getString("name");
        JsonObject order = Order.REQUEST.json().put("to", name).put("callers", callers);
        stage.play(
                "requests to " + (to == SELF ? "the member itself, " : "another member, ") + callers + " in flight",
                warmUp,
                side("keyed", order.copy().put("keyed", true)),
                side("plain", order.copy().put("keyed", false)));
    }

    private Side side(String name, JsonObject order) {
        return new Side(name, slot -> Cost.ofWork(members, members.get(SELF), order, slot));
    }
}
