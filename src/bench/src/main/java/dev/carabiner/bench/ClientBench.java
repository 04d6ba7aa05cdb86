package dev.carabiner.bench;

import dev.carabiner.bench.member.Api;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Measures the Java client in a fourth process, with the addresses of all members. */
record ClientBench(Stage stage) {
    private static final int MANY = 64;
    private static final int CONTENDERS = 16;
    private static final String UNSECURED = "without TLS and tokens";

    void besideOthers() throws InterruptedException {
        play(order -> List.of(
                side("Java client", Setup.CARABINER, order),
                stage.clusters().side(Setup.REDISSON, order),
                stage.clusters().side(Setup.REDISSON_REPLICA, order)));
    }

    void inProduction() throws InterruptedException {
        play(order -> List.of(
                side(Setup.PRODUCTION.label(), Setup.PRODUCTION, order),
                side(UNSECURED, Setup.CARABINER, order),
                stage.clusters().side(Setup.REDISSON_PRODUCTION, order),
                stage.clusters().side(Setup.ETCD_ON_DISK, order),
                stage.clusters().side(Setup.REDISSON, order)));
    }

    /** Compares {@code getLock} in an application that has {@code remote.members} with the stock manager's. */
    void behindGetLock() throws InterruptedException {
        JsonObject order = Api.GET_LOCK.separate(MANY);
        Side remote = side(Setup.REMOTE.label(), Setup.CARABINER, Setup.REMOTE, order);
        // The other side gets as long a warm-up when its cluster starts.
        stage.contest().prepare(remote, stage.rounds().warmUp());
        stage.play(
                "`getLock`, " + LockBench.work(MANY), remote, stage.clusters().side(Setup.PLAIN, order));
    }

    void releasingInBackground() throws InterruptedException {
        for (Setup setup : List.of(Setup.CARABINER, Setup.PRODUCTION)) {
            stage.play(
                    "`withLock` of one caller, " + (setup == Setup.PRODUCTION ? setup.label() : UNSECURED),
                    stage.rounds().warmUp(),
                    side(
                            "releasing in the background",
                            setup,
                            Api.WEB_SOCKET.separate(1).put("background", true)),
                    side(
                            "awaiting the release",
                            setup,
                            Api.WEB_SOCKET.separate(1).put("background", false)));
        }
    }

    private void play(Function<JsonObject, List<Side>> sides) throws InterruptedException {
        List<Map.Entry<String, JsonObject>> loads = List.of(
                Map.entry(LockBench.work(MANY), Api.WEB_SOCKET.separate(MANY)),
                Map.entry(
                        "one lock, " + CONTENDERS + " callers",
                        Api.WEB_SOCKET.hot("bench-hot", CONTENDERS, Duration.ZERO)),
                Map.entry(LockBench.work(1), Api.WEB_SOCKET.separate(1)));
        Duration warmUp = stage.rounds().warmUp().multipliedBy(2);
        for (Map.Entry<String, JsonObject> load : loads) {
            stage.play(
                    "clients, " + load.getKey(),
                    warmUp,
                    sides.apply(load.getValue()).toArray(Side[]::new));
            warmUp = stage.rounds().warmUp().dividedBy(2);
        }
    }

    Side side(String name, Setup setup, JsonObject order) {
        return side(name, setup, Setup.CLIENT, order);
    }

    private Side side(String name, Setup setup, Setup callers, JsonObject order) {
        return new Side(name, slot -> {
            MeasuredCluster cluster = stage.clusters().started(setup);
            List<BenchProcess> all = new ArrayList<>(cluster.members());
            JsonObject addressed = order.copy().put("urls", String.join(",", cluster.urls()));
            if (setup == Setup.PRODUCTION) {
                addressed.mergeIn(stage.clusters().certificate().access());
            }
            BenchProcess client = stage.clusters().started(callers).members().get(0);
            all.add(client);
            return Cost.ofWork(all, cluster.roles(), List.of(client), addressed, slot);
        });
    }
}
