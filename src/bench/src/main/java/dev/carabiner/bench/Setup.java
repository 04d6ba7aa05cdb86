package dev.carabiner.bench;

import dev.carabiner.bench.member.Software;
import io.vertx.core.json.JsonObject;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** The clusters that the bench can start. */
enum Setup {
    /** Three members of this build, all of which vote. Each voter of this build has a data directory. */
    CARABINER("`locks()`"),
    TLS("`locks()` with TLS"),
    /** With TLS on all links, API tokens, and the rate limit of a member off loopback. */
    PRODUCTION("production settings"),
    /** With room for 50,000 leases in one shard. */
    LARGE_SHARDS("12 large shards"),
    ONE_MEMBER("1 member"),
    FIVE_MEMBERS("5 members, 3 voters"),
    TEN_MEMBERS("10 members, 3 voters"),
    FIVE_VOTERS("5 members, 5 voters"),
    REGISTERS("no TLS"),
    REGISTERS_TLS("TLS"),
    /** One process that is no member, with callers that use a gateway. */
    CLIENT("client"),
    /** One application whose {@code remote.members} are those of {@link #CARABINER}. */
    REMOTE("remote `getLock`"),
    BASELINE_CLIENT("baseline's client"),
    PREVIOUS_CLIENT("client of 0.2.0"),
    /**
     * Three members of a release that has no data directories. They follow the same orders, so those
     * must stay compatible.
     */
    BASELINE("baseline in memory"),
    /** Three members of release 0.2.0, with data directories. */
    PREVIOUS("0.2.0"),
    PLAIN("plain `SharedData`"),
    REDISSON("Redisson, one Redis in memory"),
    REDISSON_REPLICA("Redisson with a replica, in memory"),
    REDISSON_PRODUCTION("Redisson with TLS, replica, fsync"),
    FENCED_LOCK("Hazelcast `FencedLock` in memory"),
    ETCD("etcd in memory"),
    ETCD_ON_DISK("etcd on the same disk"),
    PEKKO("Pekko Cluster Sharding"),
    CURATOR("Curator, ZooKeeper in memory");

    private final String label;

    Setup(String label) {
        this.label = label;
    }

    /** Returns the labels of the clusters that are not of this build. */
    static Set<String> peerLabels() {
        return EnumSet.range(BASELINE, CURATOR).stream().map(Setup::label).collect(Collectors.toSet());
    }

    String label() {
        return label;
    }

    /** Whether the members can say who leads, and which locks they own. */
    boolean isCarabiner() {
        return this == BASELINE
                || this == PREVIOUS
                || EnumSet.range(CARABINER, REGISTERS_TLS).contains(this);
    }

    /** Returns the client that is of the same release as this cluster. */
    Setup client() {
        return switch (this) {
            case BASELINE -> BASELINE_CLIENT;
            case PREVIOUS -> PREVIOUS_CLIENT;
            default -> CLIENT;
        };
    }

    ProcessBuilder process(Launcher launcher) throws Side.AbsentException {
        return switch (this) {
            case BASELINE, BASELINE_CLIENT -> launcher.ofRelease("49e6137/carabiner.jar");
            case PREVIOUS, PREVIOUS_CLIENT -> launcher.ofRelease("2afcf25b/carabiner.jar");
            case REDISSON, REDISSON_REPLICA, REDISSON_PRODUCTION -> launcher.ofPeer("redisson", "redis-server");
            case FENCED_LOCK -> launcher.ofPeer("fenced-lock");
            case ETCD, ETCD_ON_DISK -> launcher.ofPeer("etcd", "etcd");
            case PEKKO -> launcher.ofPeer("pekko");
            case CURATOR -> launcher.ofPeer("curator");
            default -> launcher.ofThisBuild();
        };
    }

    /** Returns the order with which each process starts. */
    List<JsonObject> starts(
            Callable<BenchCertificate> certificate, Callable<BenchDisk> disk, Callable<List<String>> remoteMembers)
            throws Exception {
        return switch (this) {
            case CARABINER, PREVIOUS -> BenchSettings.ofMembers(3, 3, disk.call());
            case BASELINE -> BenchSettings.ofCluster(Software.CARABINER, 3, 3, Map.of("cluster.raft", "3"));
            case TLS ->
                BenchSettings.ofVoters(
                        Software.CARABINER, disk.call(), certificate.call().settings());
            case PRODUCTION ->
                BenchSettings.ofVoters(
                        Software.CARABINER, disk.call(), certificate.call().productionSettings());
            case LARGE_SHARDS ->
                BenchSettings.ofVoters(
                        Software.CARABINER, disk.call(), Map.of("locks.shards", "12", "locks.memory", "128MiB"));
            case ONE_MEMBER -> BenchSettings.ofMembers(1, 1, disk.call());
            case FIVE_MEMBERS -> BenchSettings.ofMembers(5, 3, disk.call());
            case TEN_MEMBERS -> BenchSettings.ofMembers(10, 3, disk.call());
            case FIVE_VOTERS -> BenchSettings.ofMembers(5, 5, disk.call());
            case REGISTERS -> BenchSettings.ofVoters(Software.REGISTERS, disk.call(), Map.of());
            case REGISTERS_TLS ->
                BenchSettings.ofVoters(
                        Software.REGISTERS, disk.call(), certificate.call().settings());
            case REMOTE ->
                BenchSettings.ofCluster(
                        Software.DROP_IN, 1, 1, Map.of("remote.members", String.join(",", remoteMembers.call())));
            case PLAIN -> BenchSettings.ofCluster(Software.PLAIN, 3, 3, Map.of());
            case CLIENT, BASELINE_CLIENT, PREVIOUS_CLIENT -> List.of(Software.CLIENT.order(Map.of(), 0));
            case FENCED_LOCK, PEKKO -> BenchSettings.ofPeer(3);
            case REDISSON, ETCD, CURATOR -> BenchSettings.ofPeer(1);
            case REDISSON_REPLICA -> List.of(BenchSettings.ofPeer(1).get(0).put("replica", true));
            case REDISSON_PRODUCTION ->
                List.of(BenchSettings.ofDurablePeer(disk.call())
                        .get(0)
                        .put("replica", true)
                        .mergeIn(certificate.call().files()));
            case ETCD_ON_DISK -> BenchSettings.ofDurablePeer(disk.call());
        };
    }
}
