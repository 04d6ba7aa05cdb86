package dev.carabiner;

import com.hazelcast.core.HazelcastInstance;
import dev.carabiner.build.StartTimeout;
import dev.carabiner.cluster.ClusterSettings;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.cluster.TestDirectories;
import dev.carabiner.internal.settings.ParsedOptions;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Starts real members of one cluster in this JVM, on loopback and free ports, with a cluster name
 * of their own. {@code VertxExtension} cannot start members that wait for each other, or close them
 * in an order.
 */
public final class ThreeMembers implements AutoCloseable {
    private final List<Carabiner> members = new CopyOnWriteArrayList<>();
    private final List<ParsedOptions> options = new ArrayList<>();
    private final ClusterSettings settings;

    private ThreeMembers(ClusterSettings settings) {
        this.settings = settings;
    }

    /** Starts three members with Raft, all at once, because they wait for each other. */
    public static ThreeMembers start() throws Exception {
        return start(3, 3, Map.of());
    }

    /**
     * Starts {@code count} members with these settings in addition to the usual ones.
     *
     * @param raft the number of Raft members; 0 for {@code auto}, which makes the first of one or two the only voter
     */
    public static ThreeMembers start(int count, int raft, Map<String, String> settings) throws Exception {
        Map<String, String> common =
                new HashMap<>(Map.of("cluster.raft", raft == 0 ? "auto" : Integer.toString(raft), "http.port", "0"));
        if (raft > 0) {
            common.put("locks.coldStartGrace", "1s"); // The minimum: every cluster waits for it before its first grant.
        }
        common.putAll(settings);
        ThreeMembers started = new ThreeMembers(new ClusterSettings(count, common));
        List<Future<Carabiner>> starting = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            starting.add(started.join(i));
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
        TestCluster.awaitUntil(
                "a ring of at least " + count + " at each",
                () -> members.stream()
                        .allMatch(member -> member.ring().snapshot().members().size() >= count));
    }

    private Future<Carabiner> join(int index) {
        String name = settings.common().getOrDefault("name", "member-" + (index + 1));
        ParsedOptions own = settings.nextMember(Map.of("name", name));
        options.add(own);
        return Carabiner.join(new VertxOptions(), own);
    }

    /** Starts one more member. */
    public Carabiner startAnother() throws Exception {
        Carabiner another = join(members.size()).await(60, TimeUnit.SECONDS);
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

    /** Like {@link #restart}, but the member has lost its data directory. */
    public void restartEmpty(int index) throws Exception {
        options.set(index, options.get(index).with("data.dir", TestDirectories.create()));
        restart(index);
    }

    /**
     * Waits until no member lists the former member at this port any more; the start of a new JVM
     * would leave time for that. Otherwise Hazelcast cuts the new member's connections while it
     * clears away those of the former one.
     */
    private void awaitForgotten(int port) {
        TestCluster.awaitUntil(
                "port " + port + " is no member any more",
                Duration.ofSeconds(30),
                () -> members.stream().noneMatch(member -> sees(member, port)));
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
