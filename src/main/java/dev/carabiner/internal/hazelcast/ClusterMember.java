package dev.carabiner.internal.hazelcast;

import dev.carabiner.internal.consensus.host.MemberRegisters;
import dev.carabiner.internal.consensus.host.VertxRegisters;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.ports.LockProvider;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.StopReason;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.ClusterManager;
import java.util.function.Consumer;

/**
 * Offers the services of a member what they need from its cluster. {@link HazelcastCluster} shows
 * none of this, because applications hold it as {@code CarabinerClusterManager}.
 */
public final class ClusterMember {
    /** The address of lock events. Each member publishes them to its own consumers only. */
    public static final String LOCK_EVENTS = "carabiner.events.locks";

    private final HazelcastCluster manager;

    private ClusterMember(HazelcastCluster manager) {
        this.manager = manager;
    }

    public static ClusterMember of(HazelcastCluster manager) {
        return new ClusterMember(manager);
    }

    /**
     * Returns the member that this Vert.x is.
     *
     * @throws IllegalArgumentException if Vert.x is not clustered, or not by Carabiner's cluster
     *     manager
     */
    public static ClusterMember of(Vertx vertx) {
        if (!(Contexts.clusterManager(vertx) instanceof HazelcastCluster manager)) {
            throw new IllegalArgumentException(
                    "vertx: clustered by " + Contexts.clusterManager(vertx) + " (expected: CarabinerClusterManager)");
        }
        requireMember(manager.options());
        return of(manager);
    }

    /** Throws an {@link IllegalStateException} if a process with these settings is no member of the lock service. */
    public static void requireMember(ParsedOptions options) {
        options.remote().ifPresent(remote -> {
            throw new IllegalStateException("remote.members: " + String.join(",", remote.members())
                    + " (expected: not set, because only a member has the ring, the registers and gateways; the"
                    + " setting is for getLock and getCounter of CarabinerClusterManager)");
        });
    }

    /**
     * Declares, before the join, that Carabiner makes this Vert.x itself. It then joins without {@link LiteJoin}.
     *
     * @param manager has this type so that the caller's class loads without Hazelcast, and can say that it is missing
     */
    public static void ownVertx(ClusterManager manager) {
        ((HazelcastCluster) manager).ownVertx();
    }

    public ParsedOptions options() {
        return manager.options();
    }

    /**
     * Makes this provider serve {@code getLock}. Without this call, a provider is found at the
     * first request for a lock.
     *
     * @throws IllegalStateException if locks are served already
     */
    public void lockProvider(LockProvider provider) {
        manager.locks().handIn(provider);
    }

    /**
     * Reports on {@code context}, now and after each change, whether {@link #LOCK_EVENTS} has
     * consumers on this member.
     */
    public void onLockEventConsumers(Context context, Consumer<Boolean> listener) {
        manager.lockEventConsumers().onChange(task -> context.runOnContext(now -> task.run()), listener);
    }

    /** Returns the part of this member in keeping the registers, once it has joined. */
    public MemberRegisters registers() {
        return manager.registers();
    }

    /** Opens the registers as the services of this member use them. */
    public Future<VertxRegisters> openRegisters() {
        return VertxRegisters.open(manager.vertx(), registers());
    }

    /** Completes once the registers respond. Until then {@link #raftStatus} says what is missing. */
    public Future<Void> registersReady() {
        Promise<Void> ready = Contexts.promise(manager.vertx());
        registers().ready().onComplete(ready);
        return ready.future();
    }

    /**
     * Returns how many members are to keep the registers, as it is set: {@code auto}, 1, 3, 5 or 7.
     */
    public String raftMode() {
        return options().cluster().raft().stream()
                .mapToObj(Integer::toString)
                .findFirst()
                .orElse("auto");
    }

    /** Returns how the registers stand, as this member knows it, once it has joined. */
    public RaftStatus raftStatus() {
        return registers().status();
    }

    /**
     * Completes with the reason if this member has to stop although it did not begin to leave:
     * Hazelcast has ended, or this member finds, after the merge of a split, that its settings
     * differ. Its Vert.x cannot come back; {@link StopReason#remedy} says what to do. Never
     * completes on an orderly leave.
     */
    public Future<StopReason> stopped() {
        return manager.stopped();
    }

    /**
     * Declares that this member is about to leave. Another one votes in its place from then on, and
     * its end is not reported by {@link #stopped}.
     */
    public void beginLeaving() {
        manager.beginLeaving();
    }

    /** Completes when this member has left the cluster. */
    public Future<Void> left() {
        return manager.left();
    }

    /** Tells the other members that this one shuts down, and may still have holders. */
    public void beginToStop() {
        manager.mesh().beginToStop();
    }

    /** Returns the name of the cluster, which all members share. */
    public String clusterName() {
        return manager.clusterName();
    }

    /** Returns the connections of this member to the others, once it has joined. */
    public Mesh mesh() {
        return manager.mesh().get();
    }

    /** Returns the id of this incarnation of the member, which no other has. */
    public String memberId() {
        return manager.memberId();
    }

    /** Returns the stable name of this member, once it has joined. */
    public String memberName() {
        return manager.mesh().name();
    }

    /** Returns the host and port at which other members reach this one, once it has joined. */
    public String clusterAddress() {
        return manager.mesh().address().toString();
    }
}
