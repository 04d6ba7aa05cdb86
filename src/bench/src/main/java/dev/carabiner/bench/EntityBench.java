package dev.carabiner.bench;

import dev.carabiner.bench.driver.EchoTarget;
import dev.carabiner.bench.driver.Order;
import dev.carabiner.bench.report.Figure;
import dev.carabiner.bench.report.Sample;
import dev.carabiner.bench.report.Series;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/** Measures requests to entities on three hosts, beside typed ones, keyed requests and a peer, and then their heap. */
record EntityBench(Stage stage) {
    private static final int INSTANCES_A_MEMBER = 100_000;

    void run() throws Exception {
        MeasuredCluster cluster = stage.clusters().started(Setup.CARABINER);
        cluster.askAll(Order.HOST.json());
        stage.play(
                "requests to 3,000 keys on three members, 64 in flight",
                stage.rounds().warmUp().multipliedBy(2),
                side("entities", Setup.CARABINER, EchoTarget.ENTITIES),
                side("typed entities", Setup.CARABINER, EchoTarget.TYPED),
                side("keyed", Setup.CARABINER, EchoTarget.KEYED),
                side(Setup.PEKKO.label(), Setup.PEKKO, EchoTarget.ENTITIES));

        int each = stage.rounds().sized(INSTANCES_A_MEMBER);
        int all = each * cluster.members().size();
        double before = cluster.heapBytes();
        cluster.members().get(0).ask(Order.LOAD_ENTITIES.json().put("count", all));
        Sample weight = Sample.of(Map.of(Figure.HEAP_OF_ENTITY, (cluster.heapBytes() - before) / all));
        stage.figures()
                .table(
                        "entities without state",
                        List.of(Series.of(Stage.counted(each, "instances a member"))
                                .plus(weight)));
    }

    private Side side(String name, Setup setup, EchoTarget target) {
        JsonObject order = Order.ECHO.json().put("callers", 64).put("target", target.name());
        return new Side(name, slot -> {
            List<BenchProcess> members = stage.clusters().started(setup).members();
            return Cost.ofWork(members, members.get(0), order, slot);
        });
    }
}
