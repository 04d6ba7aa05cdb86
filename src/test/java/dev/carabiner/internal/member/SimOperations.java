package dev.carabiner.internal.member;

import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.consensus.host.SimHost;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.operations.ClusterOperations;
import dev.carabiner.internal.operations.MemberOperations;
import dev.carabiner.internal.operations.Operations;
import dev.carabiner.internal.protocol.BeginAnewArgs;
import dev.carabiner.internal.protocol.ClusterDocument;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimMembers.SimMember;
import dev.carabiner.sim.SimVertx;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the {@link MemberOperations} of a simulated member. They serve locks, the welcome and the health check. */
public final class SimOperations implements ClusterOperations {
    private static final ClusterDocument.Raft NO_VOTERS = new ClusterDocument.Raft(
            "",
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            0,
            0,
            "",
            Optional.empty(),
            Optional.empty(),
            0,
            Optional.empty(),
            Optional.empty());

    private final String name;
    private final SimHost consensus;
    private final MemberHealth health;

    @SuppressWarnings("NullAway") // No simulated client drains a member, or asks for keys, entities or counters.
    public static Operations of(SimMember member, SimHost consensus, LockMember locks, SimContext gateway) {
        LockBounds bounds =
                new LockBounds(Duration.ofSeconds(10), Duration.ofSeconds(1), Duration.ofHours(1), Duration.ofHours(1));
        return new MemberOperations(
                SimVertx.on(gateway),
                SimVertx.context(member.context()),
                locks,
                member.membership(),
                bounds,
                new SimOperations(member, consensus),
                null,
                null,
                null,
                null);
    }

    private SimOperations(SimMember member, SimHost consensus) {
        this.name = member.name();
        this.consensus = consensus;
        this.health = new MemberHealth(member.id(), consensus::raftStatus, member.membership(), member.context());
        member.context().run(() -> health.follow(member.context(), () -> false));
    }

    @Override
    public boolean isQuorumLost() {
        return consensus.raftStatus().isLost();
    }

    @Override
    public Optional<String> diskFailure() {
        return consensus.raftStatus().diskFailure();
    }

    @Override
    public Duration requireQuorumContact() {
        return health.requireQuorumContact();
    }

    @Override
    public Future<ClusterDocument> get() {
        return Future.succeededFuture(new ClusterDocument(
                "simulated", Optional.empty(), name, 0, NO_VOTERS, "", 0, Format.NEWEST, List.of()));
    }

    @Override
    public Future<String> beginAnew(BeginAnewArgs args) {
        throw new AssertionError("not simulated");
    }

    @Override
    public JsonObject files() {
        return JsonObject.of();
    }
}
