package dev.carabiner.internal.lock.owner;

import dev.carabiner.MemberState;
import dev.carabiner.internal.base.timing.Deadlines;
import dev.carabiner.internal.base.timing.Pacer;
import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.lock.rules.ClockReading;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.LockRules;
import dev.carabiner.internal.lock.rules.SoftMemory;
import dev.carabiner.internal.lock.rules.TombstoneMemory;
import dev.carabiner.internal.lock.rules.WaitMemory;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The services, limits and memory budgets that all lanes of one member share. */
public final class LaneServices {
    /** The bytes of shards to claim or hand over in one iteration: about 2,000 leases. */
    private static final int MOVE_LIMIT = 256 << 10;

    /** How many large shards this member takes over at the same time, while another leaves. */
    private static final int HANDOVER_LIMIT = 3;

    /** For each such time that a commit travels, a batch may grow by its usual size. */
    private static final Duration COMMIT_STEP = Duration.ofMillis(100);

    private final String memberId;
    private final String commitPrefix;
    private final Ticker ticker;
    private final Timers timers;
    private final SharedRing ring;
    private final LockLimits limits;
    private final LockRules rules;
    private final Watermarks watermarks;
    private final LaneOutput output;
    private final boolean replicated;
    private final Duration coldStartGrace;
    private final Duration anewGrace;
    private final Deadlines deadlines;
    private final LockObserver observer;
    private final RequestLogContext logContext;
    private final SoftMemory memory;
    private final GroupCommit groupCommit;
    private final InboxMemory inboxes;
    private final Pacer moves;
    private final Supplier<Distances> distances;

    // Owned by the coordination context.
    private long commits;
    private long newestRingVersion;
    private final Set<Future<?>> largeHandovers = new HashSet<>();

    public LaneServices(
            LockPorts ports,
            SharedRing ring,
            LockSettings settings,
            Watermarks watermarks,
            LaneOutput output,
            RequestLogContext logContext) {
        this.memberId = ports.memberId();
        this.commitPrefix = memberId + ":";
        this.ticker = ports.ticker();
        this.timers = ports.timers();
        this.observer = ports.observer();
        this.distances = ports.distances();
        this.ring = ring;
        this.limits = settings.limits();
        this.rules = new LockRules(settings.limits());
        this.watermarks = watermarks;
        this.output = output;
        this.logContext = logContext;
        this.memory = new SoftMemory(
                new TombstoneMemory(settings.limits().tombstoneBytes()), new WaitMemory(settings.waitBytes()));
        this.replicated = settings.replicated();
        this.coldStartGrace = settings.coldStartGrace();
        this.anewGrace = settings.anewGrace();
        this.deadlines = new Deadlines(timers);
        this.groupCommit = new GroupCommit(timers, ticker, () -> distances.get().isQuorumFar());
        this.inboxes = new InboxMemory(settings.waitBytes());
        this.moves = Pacer.perIteration(timers, () -> MOVE_LIMIT);
    }

    String memberId() {
        return memberId;
    }

    /** Returns a commit id that is unique to one write: each incarnation has its own member id. */
    String nextCommitId() {
        return commitPrefix.concat(Long.toString(++commits));
    }

    ClockReading now() {
        return new ClockReading(ticker.nanoTime(), ticker.wallMillis());
    }

    long nowNanos() {
        return ticker.nanoTime();
    }

    Timers timers() {
        return timers;
    }

    Future<Boolean> withTimeout(Future<Boolean> write) {
        return deadlines.within(registerTimeout(), "write of a shard", write);
    }

    /** Returns a value that the register has at some moment after this call, even if it responds late. */
    Future<@Nullable Buffer> read(Register register) {
        return deadlines.hedged(registerTimeout(), "read of a shard", register::read);
    }

    private Duration registerTimeout() {
        return Commit.REGISTER_TIMEOUT.plus(distances.get().commit().multipliedBy(2));
    }

    Distances distances() {
        return distances.get();
    }

    GroupCommit groupCommit() {
        return groupCommit;
    }

    /** Runs work that visits a whole shard. Large shards are spread over several iterations. */
    void runPaced(@Nullable Buffer shard, Runnable step) {
        moves.run(shard == null ? 0 : shard.length(), step);
    }

    /** Whether this claim may request a large shard now. It keeps its turn until it has completed. */
    boolean takeTurn(Future<?> claim) {
        if (largeHandovers.size() < HANDOVER_LIMIT && largeHandovers.add(claim)) {
            claim.onComplete(outcome -> largeHandovers.remove(claim));
        }
        return largeHandovers.contains(claim);
    }

    LaneInbox newInbox() {
        return new LaneInbox(watermarks, inboxes, ticker::nanoTime, this::mayBeDraining);
    }

    /** Records the version of the ring under which a coordinator has sent commands. */
    public void onRingVersion(long version) {
        newestRingVersion = Math.max(newestRingVersion, version);
    }

    /** The commands of a member that drains can arrive before the ring that says so. */
    private boolean mayBeDraining(String id) {
        return ring.view().version() < newestRingVersion
                || ring.view().members().stream()
                        .anyMatch(member -> member.id().equals(id) && member.state() == MemberState.LEAVING);
    }

    /** Returns the size of the commands that wait in all lanes. */
    public long inboxBytes() {
        return inboxes.bytes;
    }

    SharedRing ring() {
        return ring;
    }

    boolean owns(RingView view, int shard) {
        return Shards.owner(view, shard)
                .filter(owner -> owner.id().equals(memberId))
                .isPresent();
    }

    LockRules rules() {
        return rules;
    }

    /**
     * Returns how many commands a batch may take. A shard serves one batch for each commit, so with
     * a fixed limit a far owner could not keep up with the renewals of a crowded shard.
     */
    int batchLimit() {
        long growth = 1 + distances.get().commit().toNanos() / COMMIT_STEP.toNanos();
        return limits.batch() * (int) Math.min(growth, LockLimits.WINDOW_GROWTH_LIMIT);
    }

    Watermarks watermarks() {
        return watermarks;
    }

    SoftMemory memory() {
        return memory;
    }

    /** The limit on all waits of this member, as their owner and as their coordinator. */
    public WaitMemory waits() {
        return memory.waits();
    }

    RequestLogContext logContext() {
        return logContext;
    }

    LockObserver observer() {
        return observer;
    }

    LaneOutput output() {
        return output;
    }

    /**
     * Whether a register has several voters. The only voter may come back from a backup or without
     * its directory, and has no grace by default, so each claim raises the tokens.
     */
    boolean isReplicated() {
        return replicated;
    }

    Duration coldStartGrace() {
        return coldStartGrace;
    }

    Duration anewGrace() {
        return anewGrace;
    }
}
