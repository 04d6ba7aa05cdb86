package dev.carabiner.api.ways;

import static dev.carabiner.cluster.TestCluster.await;

import dev.carabiner.Carabiner;
import dev.carabiner.build.StartTimeout;
import dev.carabiner.cluster.ClusterSettings;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.ports.RaftStatus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Three members with data directories. They reach each other through relays, and so do their clients. */
final class DurableMembers implements AutoCloseable {
    /** The index of the member that leads after the start, and so owns the locks. */
    static final int OWNER = 2;

    private final List<Carabiner> members = new ArrayList<>();
    private final Map<String, CarabinerOptions> optionsByName = new HashMap<>();
    private final List<Relay> meshRelays = new ArrayList<>();
    private final List<Relay> gatewayRelays;

    DurableMembers(Vertx vertx, Path folder, Map<String, String> common) {
        ClusterSettings settings = new ClusterSettings(0, common);
        List<Future<Carabiner>> starting = new ArrayList<>();
        for (String name : List.of("a", "b", "c")) {
            int port = settings.nextPort();
            String earlier = meshRelays.stream().map(Relay::address).collect(Collectors.joining(","));
            CarabinerOptions options = settings.nextMember(Map.of(
                    "name",
                    name,
                    "cluster.raft",
                    "3",
                    "cluster.join",
                    earlier.isEmpty() ? "127.0.0.1:" + port : earlier,
                    "cluster.meshPort",
                    Integer.toString(port),
                    "locks.coldStartGrace",
                    "1s",
                    "http.port",
                    "0",
                    "data.dir",
                    folder.resolve(name).toString()));
            optionsByName.put(name, options);
            starting.add(Carabiner.join(new VertxOptions(), options));
            meshRelays.add(new Relay(vertx, port));
            // Members keep their first connection, so the first dial of the next member must succeed.
            TestCluster.awaitUntil("a member at port " + port, () -> isOpen(port));
        }
        starting.forEach(member -> members.add(await(StartTimeout.bound(member, TestCluster.TIMEOUT))));
        Callers.awaitService(member(0));
        members.sort(Comparator.comparing(DurableMembers::leads));
        gatewayRelays = members.stream().map(member -> Relay.to(vertx, member)).toList();
    }

    Carabiner member(int index) {
        return members.get(index);
    }

    List<String> urls() {
        return gatewayRelays.stream().map(Relay::url).toList();
    }

    void setRoundTrip(long millis) {
        meshRelays.forEach(relay -> relay.delayBytes(millis / 2));
    }

    /** Ends a member like a crash: it hands nothing over, and its clients lose their connections. */
    void kill(int index) {
        var manager = (HazelcastClusterManager) ((VertxInternal) member(index).vertx()).clusterManager();
        manager.getHazelcastInstance().getLifecycleService().terminate();
        gatewayRelays.get(index).close();
        var _ = member(index).close(); // This takes long, because no member responds.
    }

    /** Starts a killed member again. Its URL stays dead. */
    void restart(int index) {
        await(member(index).closed());
        CarabinerOptions options = optionsByName.get(member(index).name());
        members.set(index, await(Carabiner.join(new VertxOptions(), Objects.requireNonNull(options))));
    }

    @Override
    public void close() {
        members.forEach(member -> await(member.close()));
    }

    private static boolean leads(Carabiner member) {
        ClusterMember own = ClusterMember.of(member.vertx());
        return own.raftStatus().group().flatMap(RaftStatus.Group::leader).equals(Optional.of(own.memberId()));
    }

    private static boolean isOpen(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }
}
