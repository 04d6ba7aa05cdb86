package dev.carabiner.bench;

import dev.carabiner.bench.driver.Order;
import dev.carabiner.bench.member.Api;
import dev.carabiner.bench.report.Sample;
import java.util.List;
import java.util.stream.Stream;

/** Measures callers in a fourth process, over WebSocket and HTTP, beside callers inside a member. */
record GatewayBench(Stage stage) {
    void run() throws InterruptedException {
        for (Api api : List.of(Api.WEB_SOCKET, Api.HTTP)) {
            stage.contest().prepare(side(api, 64), stage.rounds().warmUp().dividedBy(3));
        }
        play(64);
        for (int callers : stage.ifFull(1, 16, 256)) {
            play(callers);
        }
    }

    /** Lets callers in a client work for a time slot. Warms neither the client nor the cluster. */
    Sample work(Api api, int callers, TimeSlot slot) throws Exception {
        MeasuredCluster cluster = stage.clusters().started(Setup.CARABINER);
        BenchProcess client = stage.clusters().started(Setup.CLIENT).members().getFirst();
        String url = cluster.at(slot.callers(), slot).ask(Order.DESCRIBE.json()).getString("url");
        List<BenchProcess> all =
                Stream.concat(cluster.members().stream(), Stream.of(client)).toList();
        return Cost.ofWork(all, client, api.separate(callers).put("url", url), slot)
                .at(slot.callers());
    }

    private void play(int callers) throws InterruptedException {
        stage.play(
                LockBench.work(callers),
                stage.clusters().side(Setup.CARABINER, Api.LOCKS.separate(callers)),
                side(Api.WEB_SOCKET, callers),
                side(Api.HTTP, callers));
    }

    private Side side(Api api, int callers) {
        return new Side(api == Api.HTTP ? "HTTP" : "WebSocket", slot -> {
            var _ = stage.clusters().warmed(Setup.CARABINER);
            return work(api, callers, slot);
        });
    }
}
