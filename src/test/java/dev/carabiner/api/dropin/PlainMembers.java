package dev.carabiner.api.dropin;

import dev.carabiner.Carabiner;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.cluster.ClusterSettings;
import dev.carabiner.internal.hazelcast.ClusterMember;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Applications that use the cluster manager and configure nothing else for their locks, on loopback
 * and free ports. {@code VertxExtension} would start one at a time, but they wait for each other.
 */
public final class PlainMembers implements AutoCloseable {
    private final ClusterSettings settings;
    private final List<Vertx> members = new ArrayList<>();

    /**
     * The first member is the only voter, so it must stay while others use locks or join. With
     * {@code cluster.raft} or {@code remote.members}, the join list names the first two.
     *
     * @param count how many members will start
     */
    public PlainMembers(int count, Map<String, String> settings) {
        this.settings = new ClusterSettings(Math.min(count, 2), settings);
    }

    /** Creates applications in the cluster of a member that serves others too. */
    static PlainMembers beside(ThreeMembers joined) {
        Carabiner member = joined.member(0);
        String name = ClusterMember.of(member.vertx()).clusterName();
        return new PlainMembers(1, Map.of("cluster.name", name, "cluster.join", member.clusterAddress()));
    }

    ClusterSettings settings() {
        return settings;
    }

    /** Creates the cluster manager of one more member. */
    CarabinerClusterManager manager(Map<String, String> overriding) {
        return new CarabinerClusterManager(settings.nextMember(overriding));
    }

    Future<Vertx> begin(VertxOptions options, Map<String, String> overriding) {
        return Vertx.builder()
                .with(options)
                .withClusterManager(manager(overriding))
                .buildClustered();
    }

    /** Starts members at the same time, because members with Raft wait for each other. */
    List<Vertx> start(int count, VertxOptions options) throws TimeoutException {
        List<Future<Vertx>> starting = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            starting.add(begin(new VertxOptions(options), Map.of()));
        }
        for (Future<Vertx> member : starting) {
            members.add(member.await(60, TimeUnit.SECONDS));
        }
        return List.copyOf(members);
    }

    public Vertx start() throws TimeoutException {
        return start(Map.of());
    }

    Vertx start(Map<String, String> overriding) throws TimeoutException {
        Vertx member = begin(new VertxOptions(), overriding).await(60, TimeUnit.SECONDS);
        members.add(member);
        return member;
    }

    @Override
    public void close() throws TimeoutException {
        for (Vertx member : members) {
            member.close().await(60, TimeUnit.SECONDS);
        }
    }
}
