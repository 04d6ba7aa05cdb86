package dev.carabiner.bench;

import dev.carabiner.bench.member.Api;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The clusters that run. Each starts when a side first needs it, and is warmed once. */
final class Clusters implements AutoCloseable {
    private final Launcher launcher;
    private final Rounds rounds;
    private final Map<Setup, MeasuredCluster> running = new EnumMap<>(Setup.class);
    private final Set<Setup> warm = EnumSet.noneOf(Setup.class);
    /** A start that fails can take minutes, so there is no second one. */
    private final Map<Setup, Exception> failedStarts = new EnumMap<>(Setup.class);

    private Optional<BenchCertificate> certificate = Optional.empty();
    private Optional<BenchDisk> disk = Optional.empty();

    Clusters(Launcher launcher, Rounds rounds) {
        this.launcher = launcher;
        this.rounds = rounds;
    }

    /** Returns the side on which callers inside a cluster follow an order for locks. */
    Side side(Setup setup, JsonObject order) {
        return side(setup.label(), setup, order);
    }

    Side side(String name, Setup setup, JsonObject order) {
        return new Side(name, slot -> warmed(setup).work(order, slot));
    }

    /** Returns a cluster in which each member has served locks, and has had the callers. */
    MeasuredCluster warmed(Setup setup) throws Exception {
        MeasuredCluster cluster = started(setup);
        if (warm.add(setup)) {
            List<JsonObject> mix = List.of(
                    Api.LOCKS.separate(64),
                    Api.LOCKS.hot("bench-warm", 16, Duration.ZERO),
                    Api.GET_LOCK.separate(64),
                    Api.LOCKS.separate(1),
                    Api.LOCKS.separate(64));
            // Redisson needs half the warm-up: it compiles in one JVM, where the others have three.
            // Members with directories need twice as much: they wait for the disk, so their code
            // gets hot later.
            Duration whole = rounds.warmUp()
                    .multipliedBy(setup.isCarabiner() ? 2 : 1)
                    .dividedBy(setup == Setup.REDISSON || setup == Setup.REDISSON_REPLICA ? 2 : 1);
            Duration part =
                    whole.dividedBy(mix.size()).dividedBy(cluster.members().size());
            for (JsonObject order : mix) {
                for (BenchProcess member : cluster.members()) {
                    member.ask(order.put("millis", part.toMillis()));
                }
            }
        }
        return cluster;
    }

    /** Returns a cluster that may be cold. Replaces one that has lost a process. */
    MeasuredCluster started(Setup setup) throws Exception {
        MeasuredCluster cluster = running.get(setup);
        if (cluster != null
                && cluster.members().stream().allMatch(member -> member.handle().isAlive())) {
            return cluster;
        }
        end(setup);
        if (failedStarts.containsKey(setup)) {
            throw failedStarts.get(setup);
        }
        try {
            cluster = MeasuredCluster.start(
                    setup, setup.process(launcher), setup.starts(this::certificate, this::disk, this::remoteMembers));
        } catch (Exception failure) {
            failedStarts.put(setup, failure);
            throw failure;
        }
        running.put(setup, cluster);
        return cluster;
    }

    void end(Setup setup) {
        warm.remove(setup);
        Optional.ofNullable(running.remove(setup)).ifPresent(MeasuredCluster::close);
    }

    /** Ends all other clusters, because even idle ones disturb. */
    void keepOnly(Collection<Setup> needed) {
        Stream.of(Setup.values()).filter(setup -> !needed.contains(setup)).forEach(this::end);
    }

    @Override
    public void close() throws IOException {
        keepOnly(List.of());
        if (certificate.isPresent()) {
            certificate.get().close();
        }
        if (disk.isPresent()) {
            disk.get().close();
        }
    }

    BenchCertificate certificate() throws Exception {
        if (certificate.isEmpty()) {
            certificate = Optional.of(BenchCertificate.create());
        }
        return certificate.get();
    }

    BenchDisk disk() throws IOException {
        if (disk.isEmpty()) {
            disk = Optional.of(BenchDisk.in(launcher.disk()));
        }
        return disk.get();
    }

    private List<String> remoteMembers() throws Exception {
        return started(Setup.CARABINER).urls();
    }
}
