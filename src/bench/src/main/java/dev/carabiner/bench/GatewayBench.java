package dev.carabiner.bench;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.bench.driver.Order;
import dev.carabiner.bench.member.Api;
import dev.carabiner.bench.report.Aim;
import dev.carabiner.bench.report.Figure;
import dev.carabiner.bench.report.Sample;
import dev.carabiner.bench.report.Series;
import java.util.List;
import java.util.stream.Stream;

/** Measures callers in a fourth process, over WebSocket and HTTP, beside callers inside a member. */
record GatewayBench(Stage stage) {
    void run() throws InterruptedException {
        for (Setup setup : List.of(Setup.CARABINER, Setup.BASELINE)) {
            for (Api api : List.of(Api.WEB_SOCKET, Api.HTTP)) {
                stage.contest()
                        .prepare(side(setup, api, 64), stage.rounds().warmUp().dividedBy(3));
            }
        }
        List<Series> results = play(64);
        stage.compare(Aim.HTTP, Figure.CPU, results.get(2), results.get(4));
        for (int callers : stage.ifFull(1, 16, 256)) {
            play(callers);
        }
    }

    /** Lets callers in a client of the cluster's own build work for a time slot. Warms neither. */
    Sample work(Setup setup, Api api, int callers, TimeSlot slot) throws Exception {
        MeasuredCluster cluster = stage.clusters().started(setup);
        Setup outside = setup == Setup.BASELINE ? Setup.BASELINE_CLIENT : Setup.CLIENT;
        BenchProcess client = stage.clusters().started(outside).members().get(0);
        String url = cluster.at(slot.callers(), slot).ask(Order.DESCRIBE.json()).getString("url");
        List<BenchProcess> all =
                Stream.concat(cluster.members().stream(), Stream.of(client)).toList();
        return Cost.ofWork(all, client, api.separate(callers).put("url", url), slot)
                .at(slot.callers());
    }

    @CanIgnoreReturnValue
    private List<Series> play(int callers) throws InterruptedException {
        return stage.play(
                LockBench.work(callers),
                stage.clusters().side(Setup.CARABINER, Api.LOCKS.separate(callers)),
                side(Setup.CARABINER, Api.WEB_SOCKET, callers),
                side(Setup.CARABINER, Api.HTTP, callers),
                side(Setup.BASELINE, Api.WEB_SOCKET, callers),
                side(Setup.BASELINE, Api.HTTP, callers));
    }

    private Side side(Setup setup, Api api, int callers) {
        String gateway = api == Api.HTTP ? "HTTP" : "WebSocket";
        return new Side(setup == Setup.BASELINE ? setup.label() + ", " + gateway : gateway, slot -> {
            var _ = stage.clusters().warmed(setup);
            return work(setup, api, callers, slot);
        });
    }
}
