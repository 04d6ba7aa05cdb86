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
    /** Three members of this build, all of which vote. Each has a data directory. */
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
        return EnumSet.range(PLAIN, CURATOR).stream().map(Setup::label).collect(Collectors.toSet());
    }

    String label() {
        return label;
    }

    /** Whether the members can say who leads, and which locks they own. */
    boolean isCarabiner() {
        return EnumSet.range(CARABINER, REGISTERS_TLS).contains(this);
    }

    ProcessBuilder process(Launcher launcher) throws Side.AbsentException {
        return switch (this) {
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
            case CARABINER -> BenchSettings.ofMembers(3, 3, disk.call());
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
            case CLIENT -> List.of(Software.CLIENT.order(Map.of(), 0));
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
