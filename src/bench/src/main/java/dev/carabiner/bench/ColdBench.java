package dev.carabiner.bench;

import dev.carabiner.bench.member.Api;
import java.time.Duration;
import java.util.List;

/** Measures the first seconds of work. Each time slot has new processes, and no others run meanwhile. */
record ColdBench(Stage stage) {
    private static final int CALLERS = 64;

    void run() throws InterruptedException {
        play(Setup.CARABINER.label(), Api.LOCKS, 20_000);
        play("WebSocket", Api.WEB_SOCKET, 60_000);
    }

    private void play(String name, Api api, int wholeMillis) throws InterruptedException {
        Duration length = Duration.ofMillis(stage.rounds().sized(wholeMillis));
        String work = LockBench.work(CALLERS) + ", first " + Stage.counted((int) length.toMillis(), "ms");
        stage.figures().table(work, stage.contest().playCold(List.of(new Side(name, work(api, length)))));
    }

    private Side.Work work(Api api, Duration length) {
        return usual -> {
            TimeSlot slot = new TimeSlot(usual.number(), length);
            try {
                return api == Api.LOCKS
                        ? stage.clusters().started(Setup.CARABINER).work(api.separate(CALLERS), slot)
                        : new GatewayBench(stage).work(api, CALLERS, slot);
            } finally {
                stage.clusters().keepOnly(List.of());
            }
        };
    }
}
