package dev.carabiner.bench;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.bench.member.Api;
import dev.carabiner.bench.report.Aim;
import dev.carabiner.bench.report.Figure;
import dev.carabiner.bench.report.Place;
import dev.carabiner.bench.report.Sample;
import dev.carabiner.bench.report.Series;
import dev.carabiner.bench.report.Values;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Measures callers that all want the same lock. Each operation is then a handover. */
record HotLockBench(Stage stage) {
    private static final Duration HOLD = Duration.ofMillis(2);
    private static final int CROWD = 60;
    private static final int AT_EACH_MEMBER = 5;
    private static final Duration CROWD_HOLD = Duration.ofMillis(5);

    /** So many callers, each of which keeps the lock for so long. */
    private record Contention(int callers, Duration hold) {
        String work() {
            return "one lock, " + callers + " callers, held for " + hold.toMillis() + " ms";
        }
    }

    void run() throws InterruptedException {
        Values overtaken = play(new Contention(16, Duration.ZERO)).getFirst().values(Figure.OVERTAKEN);
        stage.figures().aim(Aim.ORDER, overtaken);
        if (overtaken.rounds().stream().anyMatch(count -> count > 0)) {
            stage.figures().miss(Aim.ORDER, "grants out of order");
        }
        for (int callers : stage.ifFull(64)) {
            play(new Contention(callers, Duration.ZERO));
        }
        for (int callers : stage.ifFull(16, 64)) {
            play(new Contention(callers, HOLD));
        }
    }

    /** Puts the callers at all three members, as an application does. */
    void spread() throws InterruptedException {
        Contention all = new Contention(3 * AT_EACH_MEMBER, Duration.ZERO);
        JsonObject each = Api.LOCKS.hot("bench-hot", AT_EACH_MEMBER, Duration.ZERO);
        stage.play(
                all.work(),
                new Side("in three members", slot -> {
                    MeasuredCluster cluster = stage.clusters().warmed(Setup.CARABINER);
                    return Cost.ofWork(cluster.members(), cluster.roles(), cluster.members(), each, slot);
                }),
                new Side("all in the leader", slot -> work(Setup.CARABINER, all).during(slot.at(Place.LEADER))));
        ClientBench clients = new ClientBench(stage);
        JsonObject order = Api.WEB_SOCKET.hot("bench-hot", all.callers(), Duration.ZERO);
        stage.play(
                "clients, " + all.work(),
                stage.rounds().warmUp(),
                clients.side(
                        "a client at each member", Setup.CARABINER, order.copy().put("spread", true)),
                clients.side("one client", Setup.CARABINER, order));
    }

    void beside(Setup other, int callers) throws InterruptedException {
        Contention contention = new Contention(callers, Duration.ZERO);
        stage.play(contention.work(), ours(contention), side(other, contention));
    }

    /** Tells whether {@code getLock} keeps other callers out. Each asks once in a round. */
    void crowd() throws InterruptedException {
        stage.play(
                new Contention(CROWD, CROWD_HOLD).work(),
                holders("drop-in `getLock`", Setup.CARABINER),
                holders(Setup.PLAIN.label(), Setup.PLAIN));
    }

    @CanIgnoreReturnValue
    private List<Series> play(Contention contention) throws InterruptedException {
        return stage.play(contention.work(), ours(contention), side(Setup.REDISSON, contention));
    }

    private Side ours(Contention contention) {
        return new Side("owner at the leader", work(Setup.CARABINER, contention));
    }

    private Side side(Setup setup, Contention contention) {
        return new Side(setup.label(), work(setup, contention));
    }

    private Side.Work work(Setup setup, Contention contention) {
        return slot -> {
            MeasuredCluster cluster = stage.clusters().warmed(setup);
            // Others get a new lock in each round, so that no unlucky owner decides its figure.
            String lock = setup.isCarabiner()
                    ? MeasuredCluster.locksOf(cluster.leader(), 1).getString(0)
                    : "bench-hot-" + slot.number();
            return cluster.work(Api.LOCKS.hot(lock, contention.callers(), contention.hold()), slot);
        };
    }

    private Side holders(String name, Setup setup) {
        return new Side(name, slot -> {
            JsonObject once = Api.GET_LOCK
                    .hot("bench-crowd-" + UUID.randomUUID(), CROWD, CROWD_HOLD)
                    .put("millis", 0);
            JsonObject done = stage.clusters().started(setup).members().get(0).ask(once);
            return Sample.of(Map.of(Figure.HOLDERS, done.getDouble("holders")));
        });
    }
}
