package dev.carabiner.internal.member;

import dev.carabiner.Member;
import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.lock.service.LockStats;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.protocol.CertificateDocument;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.FilesInUse;
import dev.carabiner.internal.vertx.UnusableFiles;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the statistics of a member. */
final class StatsReader {
    /** How long to wait for a coordination context that is busy. */
    private static final long TIMEOUT_MILLIS = 2_000;

    private final Vertx vertx;
    private final ClusterMember cluster;
    private final FileReports files;

    StatsReader(Vertx vertx, ClusterMember cluster, FileReports files) {
        this.files = files;
        this.vertx = vertx;
        this.cluster = cluster;
    }

    /** Returns the statistics of a member that has not joined. */
    MemberStats early() {
        return new MemberStats(
                Optional.empty(),
                0,
                Map.of(),
                Optional.of(raft(cluster)),
                cluster.registers().journal(),
                UnusableFiles.of(vertx).settings(),
                certificates(),
                files.tokenFiles().size());
    }

    /** Reads the current statistics. Leaves out what does not respond within 2 s. */
    Future<MemberStats> take(Context coordination, LockMember locks, RingView ring) {
        return locks(coordination, locks)
                .map(stats -> new MemberStats(
                        stats,
                        ring.version(),
                        ring.members().stream().collect(Collectors.groupingBy(Member::state, Collectors.counting())),
                        Optional.of(raft(cluster)),
                        cluster.registers().journal(),
                        UnusableFiles.of(vertx).settings(),
                        certificates(),
                        files.tokenFiles().size()));
    }

    private Future<Optional<LockStats>> locks(Context coordination, LockMember locks) {
        return CallerPromise.call(vertx, coordination, () -> Future.succeededFuture(Optional.of(locks.stats())))
                .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .otherwise(Optional.empty());
    }

    private static MemberStats.Raft raft(ClusterMember cluster) {
        RaftStatus status = cluster.raftStatus();
        boolean leads = status.group()
                .flatMap(RaftStatus.Group::leader)
                .filter(cluster.memberId()::equals)
                .isPresent();
        int durable = status.group().map(group -> group.durable().size()).orElse(0);
        return new MemberStats.Raft(
                status.members(),
                status.required(),
                durable,
                byVoter(status, RaftStatus.Group::slow),
                byVoter(status, RaftStatus.Group::starved),
                status.state().label(),
                leads ? 1 : 0);
    }

    private static Map<String, Boolean> byVoter(RaftStatus status, Function<RaftStatus.Group, List<String>> named) {
        Map<String, Boolean> isNamed = new HashMap<>();
        status.group()
                .ifPresent(group -> group.names()
                        .forEach(name -> isNamed.put(name, named.apply(group).contains(name))));
        return isNamed;
    }

    private List<CertificateDocument> certificates() {
        return new FilesInUse(vertx)
                .certificates().stream().map(CertificateDocument::parse).toList();
    }
}
