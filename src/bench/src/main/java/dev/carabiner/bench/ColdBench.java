package dev.carabiner.bench;

import dev.carabiner.bench.member.Api;
import dev.carabiner.bench.report.Aim;
import dev.carabiner.bench.report.Figure;
import dev.carabiner.bench.report.Series;
import java.time.Duration;
import java.util.List;

/** Measures the first seconds of work. Each time slot has new processes, and no others run meanwhile. */
record ColdBench(Stage stage) {
    private static final int CALLERS = 64;

    void run() throws InterruptedException {
        play(Aim.COLD, Setup.CARABINER.label(), Api.LOCKS, 20_000);
        play(Aim.COLD_WEB_SOCKET, "WebSocket", Api.WEB_SOCKET, 60_000);
    }

    private void play(Aim aim, String name, Api api, int wholeMillis) throws InterruptedException {
        Duration length = Duration.ofMillis(stage.rounds().sized(wholeMillis));
        Side ours = new Side(name, work(Setup.CARABINER, api, length));
        Side baseline = new Side(Setup.BASELINE.label(), work(Setup.BASELINE, api, length));
        String work = LockBench.work(CALLERS) + ", first " + Stage.counted((int) length.toMillis(), "ms");
        List<Series> results = stage.show(work, stage.contest().playCold(List.of(ours, baseline)));
        stage.compare(aim, Figure.RATE, results.get(0), results.get(1));
    }

    private Side.Work work(Setup setup, Api api, Duration length) {
        return usual -> {
            TimeSlot slot = new TimeSlot(usual.number(), length);
            try {
                return api == Api.LOCKS
                        ? stage.clusters().started(setup).work(api.separate(CALLERS), slot)
                        : new GatewayBench(stage).work(setup, api, CALLERS, slot);
            } finally {
                stage.clusters().keepOnly(List.of());
            }
        };
    }
}
