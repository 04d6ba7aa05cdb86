package dev.carabiner.internal.member;

import dev.carabiner.ErrorCode;
import dev.carabiner.Member;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.operations.ClusterOperations;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.protocol.BeginAnewArgs;
import dev.carabiner.internal.protocol.ClusterDocument;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows and recovers the group of voters, by the names that the ring has for them. */
record VoterOperations(ClusterMember cluster, SharedRing ring, long startedSeconds) implements ClusterOperations {
    @Override
    public Future<ClusterDocument> get() {
        RingView view = ring.view();
        return Future.succeededFuture(new ClusterDocument(
                cluster.clusterName(),
                cluster.memberName(),
                view.members().size(),
                raftDocument(names(view)),
                MemberService.version(),
                startedSeconds,
                view.format()));
    }

    @Override
    public Future<String> beginAnew(BeginAnewArgs args) {
        UnaryOperator<String> name = names(ring.view());
        List<String> voters =
                cluster.raftStatus().group().map(RaftStatus.Group::voters).orElse(List.of());
        String expected = voters.isEmpty()
                ? "a voter; this member knows none, so send the request to the voter itself"
                : "one of the voters " + voters.stream().map(name).sorted().collect(Collectors.joining(", "));
        Stream<String> surviving = cluster.raftStatus().survivors().stream()
                .filter(survivor -> survivor.name().equals(args.member()))
                .map(RaftStatus.Survivor::id);
        return Stream.concat(
                        surviving, voters.stream().filter(id -> name.apply(id).equals(args.member())))
                .findFirst()
                .map(cluster.registers()::beginAnew)
                .orElseGet(() -> Future.failedFuture(new OperationFailure(
                        ErrorCode.NOT_FOUND, "member: " + args.member() + " (expected: " + expected + ")")));
    }

    /** A voter that is not in the ring goes by its id. */
    private static UnaryOperator<String> names(RingView view) {
        Map<String, String> names = view.members().stream().collect(Collectors.toMap(Member::id, Member::name));
        return id -> names.getOrDefault(id, id);
    }

    private ClusterDocument.Raft raftDocument(UnaryOperator<String> name) {
        RaftStatus status = cluster.raftStatus();
        Optional<RaftStatus.Group> group = status.group();
        return new ClusterDocument.Raft(
                cluster.raftMode(),
                cluster.options().cluster().isStrict(),
                status.members(),
                group.stream()
                        .flatMap(known -> known.voters().stream())
                        .map(name)
                        .toList(),
                group.map(RaftStatus.Group::missing).orElse(List.of()),
                status.required(),
                status.survives(),
                status.state().label() + ": " + status.explanation(),
                group.flatMap(RaftStatus.Group::leader).map(name),
                group.map(RaftStatus.Group::id),
                group.map(RaftStatus.Group::generation).orElse(0L),
                group.map(RaftStatus.Group::begun));
    }
}
