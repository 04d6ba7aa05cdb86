package dev.carabiner;

import com.hazelcast.core.HazelcastInstance;
import dev.carabiner.build.StartTimeout;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Starts real members of one cluster in this JVM, on loopback and free ports, with a cluster name
 * of their own. {@code VertxExtension} cannot start members that wait for each other, or close them
 * in an order.
 */
public final class ThreeMembers implements AutoCloseable {
    private final List<Carabiner> members = new CopyOnWriteArrayList<>();
    private final List<CarabinerOptions> options = new ArrayList<>();
    private final Map<String, String> common;

    private ThreeMembers(Map<String, String> common) {
        this.common = common;
    }

    /** Starts three members with Raft, all at once, because they wait for each other. */
    public static ThreeMembers start() throws Exception {
        return start(3, 3, Map.of());
    }

    /**
     * Starts {@code count} members with these settings in addition to the usual ones.
     *
     * @param raft the number of Raft members; 0 for {@code auto}
     */
    public static ThreeMembers start(int count, int raft, Map<String, String> settings) throws Exception {
        List<Integer> ports = List.copyOf(TestCluster.freePorts(count));
        String join = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        Map<String, String> common = new HashMap<>(Map.of(
                "cluster.name",
                "test-" + UUID.randomUUID(),
                "cluster.join",
                join,
                "cluster.raft",
                raft == 0 ? "auto" : Integer.toString(raft),
                "http.port",
                "0"));
        if (raft > 0) {
            common.put("locks.coldStartGrace", "1s"); // The minimum: every cluster waits for it before its first grant.
        }
        common.putAll(settings);
        ThreeMembers started = new ThreeMembers(common);
        List<Future<Carabiner>> starting = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            starting.add(started.join(i, ports.get(i)));
        }
        // A start from a data directory may be the recovery that is tested.
        boolean isSetUp = !settings.containsKey("data.dir");
        for (Future<Carabiner> member : starting) {
            Future<Carabiner> bounded = isSetUp ? StartTimeout.bound(member, TestCluster.TIMEOUT) : member;
            started.members.add(bounded.await(60, TimeUnit.SECONDS));
        }
        started.awaitRing(count);
        return started;
    }

    /**
     * Waits until each member knows all others. A member that has just joined may not know them
     * yet, and would send their messages elsewhere.
     */
    private void awaitRing(int count) {
        TestCluster.awaitUntil("a ring of at least " + count + " at each", () -> members.stream()
                .allMatch(member -> member.ring().snapshot().members().size() >= count));
    }

    private Future<Carabiner> join(int index, int port) {
        Map<String, String> all = new HashMap<>(common);
        all.putIfAbsent("name", "member-" + (index + 1));
        all.putIfAbsent(
                "cluster.port", Integer.toString(TestCluster.freePorts(1).remove()));
        all.putIfAbsent("cluster.meshPort", Integer.toString(port));
        CarabinerOptions own = CarabinerOptions.defaults().with(all);
        options.add(own);
        return Carabiner.join(new VertxOptions(), own);
    }

    /** Starts one more member. */
    public Carabiner startAnother() throws Exception {
        int port = TestCluster.freePorts(1).iterator().next();
        Carabiner another = join(members.size(), port).await(60, TimeUnit.SECONDS);
        members.add(another);
        return another;
    }

    /** Stops a member in order. */
    public void stop(Carabiner member) throws TimeoutException {
        int index = members.indexOf(member);
        members.remove(index);
        options.remove(index); // There is one entry for each member; a stale entry would restart the wrong member.
        member.close().await(60, TimeUnit.SECONDS);
    }

    /** The members, in the order of their names. */
    public List<Carabiner> all() {
        return members;
    }

    public Carabiner member(int index) {
        return members.get(index);
    }

    /**
     * Starts the member with this index again, after it has left or died, under its old name and
     * addresses.
     */
    public void restart(int index) throws Exception {
        awaitForgotten(options.get(index).cluster().port().number());
        int httpPort = URI.create(members.get(index).http()).getPort();
        members.set(
                index,
                Carabiner.join(new VertxOptions(), options.get(index).with("http.port", Integer.toString(httpPort)))
                        .await(60, TimeUnit.SECONDS));
    }

    /**
     * Waits until no member lists the former member at this port any more; the start of a new JVM
     * would leave time for that. Otherwise Hazelcast cuts the new member's connections while it
     * clears away those of the former one.
     */
    private void awaitForgotten(int port) {
        TestCluster.awaitUntil("port " + port + " is no member any more", Duration.ofSeconds(30), () -> members.stream()
                .noneMatch(member -> sees(member, port)));
    }

    private static boolean sees(Carabiner member, int port) {
        HazelcastClusterManager manager = (HazelcastClusterManager) ((VertxInternal) member.vertx()).clusterManager();
        HazelcastInstance hazelcast = manager.getHazelcastInstance();
        return hazelcast.getLifecycleService().isRunning()
                && hazelcast.getCluster().getMembers().stream()
                        .anyMatch(other -> other.getAddress().getPort() == port);
    }

    /** The addresses at which the members serve HTTP. */
    public List<String> urls() {
        return members.stream().map(Carabiner::http).toList();
    }

    @Override
    public void close() throws TimeoutException {
        for (Carabiner member : members) {
            member.close().await(60, TimeUnit.SECONDS);
        }
    }
}
