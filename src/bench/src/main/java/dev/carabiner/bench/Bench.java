package dev.carabiner.bench;

import dev.carabiner.bench.driver.Orders;
import dev.carabiner.bench.report.Chart;
import dev.carabiner.bench.report.Figures;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Measures this build beside other software, or with other settings, in the same run. Closing it
 * ends the processes that it started.
 */
final class Bench implements AutoCloseable {
    private final Stage stage;
    private final List<Exception> failures = new ArrayList<>();

    /** How much of each load is measured. */
    enum Extent {
        /** What the aims need. */
        USUAL,
        /** All variants. */
        FULL
    }

    Bench(Figures figures, Rounds rounds, Extent extent, Launcher launcher) {
        Contest contest =
                new Contest(rounds, () -> ThreadLocalRandom.current().nextInt(TimeSlot.CIRCUIT), failures::add);
        this.stage = new Stage(
                rounds, extent, contest, new Clusters(launcher, rounds), figures, new Chart(Setup.peerLabels()));
    }

    /**
     * Measures these loads, prints each table as soon as it is known, and then that of the aims.
     *
     * @return what has failed on the way; a peer that is not at hand is no failure
     */
    List<Exception> run(Set<Load> loads) throws InterruptedException {
        introduce();
        for (Load load : loads.stream().sorted().toList()) {
            stage.clusters().keepOnly(load.shared());
            stage.figures().begin(load.label());
            try {
                measure(load);
            } catch (InterruptedException stop) {
                throw stop;
            } catch (Exception failure) {
                failures.add(failure);
                stage.figures().failure(load.aims(), Orders.reason(failure));
                // The load may have left leases or waits behind, which would burden the next one.
                stage.clusters().end(Setup.CARABINER);
            }
        }
        if (stage.rounds().isQuick()) {
            stage.figures().listAims();
        } else {
            stage.figures().judgeAims();
        }
        return List.copyOf(failures);
    }

    /** Returns an SVG chart of the rates that were measured beside a peer. */
    String chart() {
        return stage.chart().svg(conditions());
    }

    @Override
    public void close() throws IOException {
        stage.clusters().close();
    }

    private void introduce() {
        stage.figures().explain(conditions() + ". The sides take turns. Figures are median (lowest to highest).");
        stage.figures().explain("Carabiner's voters sync each write to a disk. A side \"in memory\" does not.");
        stage.figures().explain("A lock operation is an acquire and its release. L: at the leader, F: at a follower.");
        if (stage.rounds().isQuick()) {
            stage.figures().explain("Quick run: large loads are cut to 1 %, and the aims are not judged.");
        }
    }

    private String conditions() {
        return String.format(
                Locale.ROOT,
                "%s, %d processors, Java %s, %d rounds of %d ms",
                LocalDate.now(ZoneOffset.UTC),
                Runtime.getRuntime().availableProcessors(),
                Runtime.version(),
                stage.rounds().count(),
                stage.rounds().each().toMillis());
    }

    private void measure(Load load) throws Exception {
        switch (load) {
            case RING -> RingBench.run(stage);
            case COLD -> new ColdBench(stage).run();
            case CROWD -> new HotLockBench(stage).crowd();
            case ALONE -> new LockBench(stage).alone();
            case SEPARATE -> new LockBench(stage).separate();
            case HOT -> new HotLockBench(stage).run();
            case CLIENT -> new ClientBench(stage).besideOthers();
            case REMOTE -> new ClientBench(stage).behindGetLock();
            case PRODUCTION -> new ClientBench(stage).inProduction();
            case SPREAD -> new HotLockBench(stage).spread();
            case BACKGROUND -> new ClientBench(stage).releasingInBackground();
            case IDLE -> new LockBench(stage).idle();
            case GATEWAYS -> new GatewayBench(stage).run();
            case TLS -> new LockBench(stage).beside(Setup.TLS);
            case MESSAGING -> MessageBench.run(stage);
            case ENTITIES -> new EntityBench(stage).run();
            case PEERS -> new LockBench(stage).beside(Setup.FENCED_LOCK, Setup.ETCD, Setup.CURATOR);
            case DISK -> new LockBench(stage).disk();
            case GROWTH ->
                new LockBench(stage).beside(Setup.ONE_MEMBER, Setup.FIVE_MEMBERS, Setup.TEN_MEMBERS, Setup.FIVE_VOTERS);
            case RENEWALS -> LeaseBench.on(stage).renewals();
            case WAITS -> WaitBench.run(stage);
            case TABLE -> LeaseBench.onLargeShards(stage).table();
            case NAMES -> LeaseBench.on(stage).names();
            case REGISTERS -> RegisterBench.run(stage);
        }
    }
}
