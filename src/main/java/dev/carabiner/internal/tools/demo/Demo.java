package dev.carabiner.internal.tools.demo;

import dev.carabiner.Carabiner;
import io.vertx.core.Future;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** The demonstration, which prints its story on {@code out}. Runs once. */
public final class Demo {
    private final PrintWriter out;
    private final Palette palette;
    private final DashboardScene dashboard = new DashboardScene();
    private Future<DemoCluster> cluster = Future.failedFuture("not started");
    private Optional<Outside> outside = Optional.empty();

    public Demo(PrintWriter out, Palette palette) {
        this.out = out;
        this.palette = palette;
    }

    /** Plays the first part: the ring, which needs no members. */
    public void playRing() {
        new RingScene(out, palette).play();
    }

    /** Starts the members of the second part. */
    public Future<Void> start() {
        long startNanos = System.nanoTime();
        out.println("Starting three members in this process, replicating with Raft ...");
        cluster = DemoCluster.start();
        return cluster.<Void>map(started -> {
            double seconds = Duration.ofNanos(System.nanoTime() - startNanos).toMillis() / 1000.0;
            out.println(String.format(Locale.ROOT, "Ready after %.1f s.", seconds));
            started.members()
                    .forEach(member -> out.println(
                            "   " + member.name() + "  " + member.http() + "  cluster " + member.clusterAddress()));
            out.println();
            return null;
        });
    }

    /** Plays the second part on the members: with a lock, and then without. */
    public Future<Tally> playLocks() {
        Outside clients = Outside.open();
        outside = Optional.of(clients);
        return cluster.compose(started -> new LockScene(out, palette).play(started.members(), clients));
    }

    /** Plays the last part: a key that moves. */
    public Future<Void> playEntity() {
        return cluster.compose(started -> new EntityScene(out, palette).play(started.members()));
    }

    /** Keeps the members busy, and prints what the user can try with them. */
    public void invite() {
        dashboard.play(cluster.result().members());
        Carabiner first = cluster.result().members().get(0);
        Carabiner second = cluster.result().members().get(1);
        Carabiner third = cluster.result().members().get(2);
        out.println(palette.strong("Workers now take turns at three locks. Watch them on the dashboard:"));
        out.println("   " + first.http() + "/");
        out.println(palette.strong("The members stay up until Ctrl-C. Try them from another terminal:"));
        out.println("   curl -d '{\"ttl\": 60000}' " + first.http() + "/v1/locks/printer/acquire");
        out.println("   curl " + second.http() + "/v1/locks/printer");
        out.println("   curl " + third.http() + "/v1/cluster");
        out.println();
    }

    /** Closes everything that was started. May be called at any time. */
    public Future<Void> close() {
        dashboard.stop();
        return outside.map(Outside::close)
                .orElseGet(Future::succeededFuture)
                .eventually(() -> cluster.compose(DemoCluster::close))
                .otherwiseEmpty();
    }
}
