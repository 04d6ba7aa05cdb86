package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.base.text.UpgradeStep;
import dev.carabiner.internal.consensus.Consensus;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Counters;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.ports.ClusterId;
import dev.carabiner.internal.ports.CounterTable;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.JournalStats;
import dev.carabiner.internal.ports.LiveMembers;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.Polls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives access to the registers, and to what the {@link ConsensusHost} knows of the cluster. Any
 * thread may call its methods, and their futures complete on the context of the caller.
 */
public final class MemberRegisters implements LiveMembers, CounterTable {
    private static final long QUORUM_TIMEOUT_SECONDS = 2;

    /** How long a member that has just started may take to hear from the running voters. */
    private static final Duration ANNOUNCEMENT_TIMEOUT = Duration.ofSeconds(1);

    private final Vertx vertx;
    private final Mesh mesh;
    private final Optional<DataDirectory> directory;
    private final ConsensusHost host;
    private final ClusterIdRegister clusterId;
    private final MemoryVoterCheck memoryVoters = new MemoryVoterCheck();
    private final long openedNanos;

    /** The identity of this member. The id changes with each incarnation; the name does not. */
    public record Self(String id, String name, Optional<DataDirectory> directory) {}

    private MemberRegisters(Vertx vertx, Mesh mesh, Self member, boolean loopback, ParsedOptions options) {
        this.vertx = vertx;
        this.mesh = mesh;
        this.openedNanos = mesh.ticker().nanoTime();
        this.directory = member.directory();
        ContextTimers timers = new ContextTimers(mesh.context());
        this.clusterId = new ClusterIdRegister(register(ClusterIdRegister.NAME), this::generation, timers);
        ConsensusEnvironment environment = new ConsensusEnvironment(
                timers,
                mesh.ticker(),
                new SplittableRandom(),
                LogLimits.DEFAULT,
                clusterId,
                new ShardTokens(),
                mesh::timeout);
        this.host = new ConsensusHost(
                mesh, environment, new LocalMember(member.id(), member.name(), directory, loopback, options));
    }

    /**
     * Starts the consensus. If the journal cannot be written, fails and releases the directory.
     *
     * @param loopback whether only this host can reach the mesh
     */
    public static Future<MemberRegisters> open(
            Vertx vertx, Mesh mesh, Self member, boolean loopback, ParsedOptions options) {
        MemberRegisters registers = new MemberRegisters(vertx, mesh, member, loopback, options);
        return registers
                .call(() -> registers
                        .host
                        .start(registers.memoryVoters::passes)
                        .recover(failure -> registers.host.close().transform(closed -> Future.failedFuture(failure))))
                .map(registers);
    }

    private <T> Future<T> call(Supplier<Future<T>> operation) {
        // The lock service already runs on the coordination context, and must not lose an
        // iteration.
        return isCoordinating() ? operation.get() : CallerPromise.call(vertx, mesh.context(), operation);
    }

    /** Whether the caller runs on the coordination context, to which the registers belong. */
    private boolean isCoordinating() {
        return Contexts.isCurrent(mesh.context());
    }

    /**
     * Fails if a running voter has no data directory. The group would then forget what this member
     * takes to be on the disks of a majority.
     */
    public Future<Void> refuseVoterInMemory() {
        return call(() -> Polls.until(
                        vertx,
                        () -> host.hearsAllVoters()
                                || mesh.ticker().nanoTime() - openedNanos > ANNOUNCEMENT_TIMEOUT.toNanos())
                .compose(heard -> memoryVoters
                        .finish()
                        .map(host::nameOf)
                        .map(voter -> Future.<Void>failedFuture(new IllegalStateException("the voter " + voter
                                + " has no data.dir (expected: a directory on each voter before this member joins)"
                                + UpgradeStep.MEMORY)))
                        .orElseGet(Future::succeededFuture)));
    }

    private Optional<Generation> generation() {
        return host.consensus().generation();
    }

    Register register(String name) {
        return new Register() {
            @Override
            public Optional<Buffer> peek() {
                return isCoordinating() ? host.register(name).peek() : Optional.empty();
            }

            @Override
            public boolean mayBeBegunAnew() {
                return host.consensus().mayBeBegunAnew();
            }

            @Override
            public Future<@Nullable Buffer> read() {
                // The value shares its memory with later ones, which only the coordination context
                // may see.
                return isCoordinating()
                        ? host.read(name)
                        : call(() -> host.read(name).map(value -> value == null ? null : value.copy()));
            }

            @Override
            public Future<Boolean> compareAndSet(@Nullable Buffer expected, Buffer next) {
                return call(() -> host.register(name).compareAndSet(expected, next));
            }

            @Override
            public Future<Boolean> compareAndSetAsLeader(@Nullable Buffer expected, Buffer next) {
                return call(() -> host.compareAndSetAsLeader(name, expected, next));
            }

            @Override
            public Future<Boolean> extend(Buffer expected, Buffer next) {
                return isCoordinating() ? host.register(name).extend(expected, next) : compareAndSet(expected, next);
            }
        };
    }

    /** Changes a counter once; see {@link Consensus#count}. */
    @Override
    public Future<Long> count(String counter, OptionalLong expected, long value) {
        return call(() -> host.count(counter, expected, value));
    }

    @Override
    public FailureKind kindOf(Throwable failure) {
        if (failure instanceof Counters.Full) {
            return FailureKind.FULL;
        }
        return failure instanceof Counters.NotApplied ? FailureKind.NOT_APPLIED : FailureKind.UNKNOWN;
    }

    /**
     * Makes a voter start a new group from its registers, after a majority of the voters has ended.
     *
     * @param memberId of that voter
     * @return the id of the new group; fails with {@code conflict} or {@code unavailable}
     */
    public Future<String> beginAnew(String memberId) {
        return call(() -> host.beginAnew(memberId));
    }

    /** Completes after the first successful read of a register. */
    public Future<Void> ready() {
        return host.ready();
    }

    /** Reads the id of the cluster, for as long as that takes, and keeps it up to date. Call this once. */
    public Future<Void> followClusterId() {
        return call(clusterId::follow);
    }

    public ClusterId clusterId() {
        return new ClusterId() {
            @Override
            public Optional<String> current() {
                return clusterId.known().current();
            }

            @Override
            public Optional<String> former() {
                return clusterId.known().former();
            }

            @Override
            public Future<Void> confirm() {
                return clusterId.known().isConfirmed() ? Future.succeededFuture() : call(clusterId::confirm);
            }
        };
    }

    /** Finds out whether a quorum responds now, by reading a register. Completes within 2 s, and never fails. */
    public Future<Boolean> reachesQuorum() {
        return call(() -> status().isLost() || status().group().isEmpty()
                        ? Future.succeededFuture(false)
                        : host.read(VertxRegisters.RING).map(true).timeout(QUORUM_TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .otherwise(false);
    }

    /** Returns the status of the consensus as of the last tick. */
    public RaftStatus status() {
        return host.view().report();
    }

    /** Returns the statistics of the journal; empty without a data directory. */
    public Optional<JournalStats> journal() {
        return directory.map(DataDirectory::stats);
    }

    @Override
    public Set<String> ids() {
        return host.view().ids();
    }

    @Override
    public boolean leads() {
        return host.view().leads();
    }

    @Override
    public Optional<String> leader() {
        return host.view().leader();
    }

    @Override
    public boolean isFollowedBy(String id) {
        return host.view().isFollowedBy(id);
    }

    /** Returns the distances as of the last tick. */
    public Distances distances() {
        return host.view().distances();
    }

    @Override
    public long registerBytes() {
        return host.registerBytes();
    }

    @Override
    public long largestRegisterBytes() {
        return host.largestRegisterBytes();
    }

    /** Whether this member is the leader, or maintains the ring because the leader does not. */
    @Override
    public boolean mayRemoveOthers() {
        return host.view().mayRemoveOthers();
    }

    @Override
    public long groupBornMillis() {
        return host.groupBornMillis();
    }

    /**
     * Calls {@code listener} on the coordination context when {@link #ids} or the leader has
     * changed. A member without a listener counts as one that does not maintain the ring.
     */
    public Runnable onChange(Runnable listener) {
        return host.onChange(listener);
    }

    /** Returns how many listeners there are. */
    public int listeners() {
        return host.listeners();
    }

    /** Makes this member give up its seat when it leaves, even if it has a data directory. */
    public void giveUpSeat() {
        mesh.context().runOnContext(now -> host.consensus().giveUpSeat());
    }

    /** Lets another member vote in place of this one, which can still use the registers. */
    public void prepareToLeave() {
        mesh.context().runOnContext(now -> host.consensus().prepareToLeave());
    }

    /** Completes when the others no longer need this member, which may be never. */
    public Future<Void> leave() {
        return call(host::leave);
    }

    /** Stops the consensus of this member. Completes when its data directory is free. */
    public Future<Void> close() {
        return call(() -> {
            clusterId.close();
            return host.close();
        });
    }
}
