package dev.carabiner.internal.member;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.operations.ClusterOperations;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.protocol.BeginAnewArgs;
import dev.carabiner.internal.protocol.ClusterDocument;
import dev.carabiner.internal.vertx.CallerPromise;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Shows and recovers the group of voters. May be used from any context, also before this member has
 * joined the ring.
 *
 * @param ring returns the view of this member; empty before it has joined
 */
record VoterOperations(ClusterMember cluster, Supplier<Optional<RingView>> ring, long startedSeconds)
        implements ClusterOperations {
    @Override
    public boolean isLost() {
        return cluster.raftStatus().isLost();
    }

    @Override
    public Future<ClusterDocument> get() {
        return ring.get()
                .map(view -> Future.succeededFuture(document(view.members().size(), view.format())))
                .orElseGet(this::getWithoutRing);
    }

    @Override
    public Future<String> beginAnew(BeginAnewArgs args) {
        RaftStatus status = cluster.raftStatus();
        UnaryOperator<String> name = names(status);
        String asked = "member: " + args.member();
        return voters(status).stream()
                .filter(id -> name.apply(id).equals(args.member()))
                .findFirst()
                .map(id -> cluster.registers().beginAnew(id).recover(failure -> naming(asked, failure)))
                .orElseGet(() -> Future.failedFuture(new OperationFailure(
                        ErrorCode.NOT_FOUND, asked + " (expected: " + expected(status, name) + ")")));
    }

    private Future<ClusterDocument> getWithoutRing() {
        Mesh mesh = cluster.mesh();
        return CallerPromise.call(
                mesh.context().owner(), mesh.context(), () -> Future.succeededFuture(document(0, mesh.format())));
    }

    private ClusterDocument document(int members, int format) {
        return new ClusterDocument(
                cluster.clusterName(),
                cluster.memberName(),
                members,
                raftDocument(cluster.raftStatus()),
                MemberService.version(),
                startedSeconds,
                format);
    }

    private static Future<String> naming(String asked, Throwable failure) {
        return Future.failedFuture(
                failure instanceof OperationFailure refused && refused.code() == ErrorCode.CONFLICT
                        ? new OperationFailure(ErrorCode.CONFLICT, asked + ", but " + refused.getMessage())
                        : failure);
    }

    private static String expected(RaftStatus status, UnaryOperator<String> name) {
        if (!status.survivors().isEmpty()) {
            return "the surviving voter " + status.survivors().get(0).name();
        }
        List<String> voters = voters(status).stream().map(name).sorted().toList();
        return voters.isEmpty()
                ? "the voter that carabiner cluster names for this step; it names none yet"
                : "one of the voters " + String.join(", ", voters);
    }

    /** Returns their ids. A member that was started after the loss knows only of the survivors. */
    private static List<String> voters(RaftStatus status) {
        return Stream.concat(
                        status.survivors().stream().map(RaftStatus.Survivor::id),
                        status.group().stream().flatMap(group -> group.voters().stream()))
                .distinct()
                .toList();
    }

    /** A voter that is neither in the ring nor a survivor goes by its id. */
    private UnaryOperator<String> names(RaftStatus status) {
        Map<String, String> names = new HashMap<>();
        ring.get().ifPresent(view -> view.members().forEach(member -> names.put(member.id(), member.name())));
        status.survivors().forEach(survivor -> names.put(survivor.id(), survivor.name()));
        return id -> names.getOrDefault(id, id);
    }

    private ClusterDocument.Raft raftDocument(RaftStatus status) {
        UnaryOperator<String> name = names(status);
        Optional<RaftStatus.Group> group = status.group();
        return new ClusterDocument.Raft(
                cluster.raftMode(),
                cluster.options().cluster().isStrict(),
                status.members(),
                voters(status).stream().map(name).toList(),
                group.map(RaftStatus.Group::missing).orElse(List.of()),
                status.required(),
                status.survives(),
                status.state().label() + ": " + status.explanation(),
                group.flatMap(RaftStatus.Group::leader).map(name),
                group.map(RaftStatus.Group::id),
                group.map(RaftStatus.Group::generation).orElse(0L),
                group.map(RaftStatus.Group::begun),
                status.survivors().stream().findFirst().map(RaftStatus.Survivor::name));
    }
}
