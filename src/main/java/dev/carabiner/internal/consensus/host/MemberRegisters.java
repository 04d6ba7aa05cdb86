package dev.carabiner.internal.consensus.host;

import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.internal.consensus.Consensus;
import dev.carabiner.internal.consensus.group.ConsensusStatus;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Counters;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.voters.Location;
import dev.carabiner.internal.consensus.voters.PeerConnections;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.JournalStats;
import dev.carabiner.internal.ports.LiveMembers;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.SystemTicker;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs this member's {@link Consensus} on the mesh, gives access to the registers, and is the
 * failure detector. Any thread may call its methods, and their futures complete on the context of
 * the caller.
 */
public final class MemberRegisters implements LiveMembers {
    private static final Duration TICK_INTERVAL = Duration.ofMillis(100);
    /** How long a disconnected member still counts as alive, unless it is known to have ended. */
    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(1);

    /** The notice with the zone of a member. */
    private static final String ZONE = "zone";

    /** The notice "I do not maintain the ring", as from an application before its first lock. */
    private static final String IDLE = "idle";

    private final Vertx vertx;
    private final Mesh mesh;
    private final Incarnation self;
    private final Location location;
    private final int priority;
    private final Optional<DataDirectory> directory;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Promise<Void> ready = Promise.promise();
    private final ConsensusHost host;

    private volatile RaftStatus report;

    private volatile Set<String> alive;
    private volatile boolean leads;
    private volatile Set<String> followers = Set.of();
    private volatile Distances distances = Distances.NONE;
    private volatile long groupBornMillis;
    private volatile long registerBytes;

    /** Whether this member maintains the ring and the leader does not. */
    private volatile boolean actsForLeader;

    /** The state and the work that are confined to the coordination context. */
    private final class ConsensusHost implements PeerConnections {
        private final MemberIds ids;
        private final RegisterBus bus;
        private final EndedIncarnations ended;
        private final Map<Incarnation, Long> seenNanos = new HashMap<>();
        private final VoterPlan plan;
        private final Map<String, Register> registers = new HashMap<>();
        private final ContextTimers timers = new ContextTimers(mesh.context());
        private final RaftStatusLog statusLog = new RaftStatusLog();
        private final WrittenFormat written = new WrittenFormat(this::register, new SystemTicker());
        private Optional<String> diskFailure = Optional.empty();
        private @Nullable Consensus consensus;
        private ConsensusStatus status = ConsensusStatus.UNKNOWN;
        private JoinList joinList;
        private boolean probing;
        private boolean idle;
        private boolean closed;

        ConsensusHost(VoterPlan plan, JoinList joinList) {
            this.joinList = joinList;
            this.plan = plan;
            this.ids = new MemberIds(
                    mesh, self, directory.map(own -> own.voter(location.name())).orElseGet(self::toString));
            this.bus = new RegisterBus(mesh, ids);
            this.ended = new EndedIncarnations(mesh, this::refresh);
        }

        Future<Void> start(CarabinerOptions.Cluster settings) {
            if (!location.zone().isEmpty()) {
                mesh.setNotice(ZONE, location.zone());
            }
            ConsensusEnvironment environment = new ConsensusEnvironment(
                    timers,
                    new SystemTicker(),
                    new SplittableRandom(),
                    LogLimits.DEFAULT,
                    written,
                    new ShardTokens(),
                    mesh::timeout);
            return directory
                    .map(own -> own.start(mesh.context(), location.name(), environment)
                            .map(environment::with))
                    .orElseGet(() -> Future.succeededFuture(environment))
                    .map(complete -> {
                        begin(complete, settings);
                        return complete;
                    })
                    .mapEmpty();
        }

        private void begin(ConsensusEnvironment environment, CarabinerOptions.Cluster settings) {
            Consensus begun = new Consensus(ids.self(), bus, this, environment, plan, settings.vote());
            if (settings.form()) {
                begun.formAlone();
            }
            consensus = begun;
            bus.listen(begun::receive);
            mesh.onClosed(id -> refresh());
            tick();
        }

        private void tick() {
            if (!closed) {
                refresh();
                var unused = timers.within(TICK_INTERVAL, this::tick);
            }
        }

        private void refresh() {
            if (closed) {
                return;
            }
            ConsensusStatus now = consensus().status();
            ids.tick(now.generation().map(Generation::voters).orElse(List.of()));
            written.tick(format(), now.leader().isPresent());
            Optional<String> disk = directory.flatMap(DataDirectory::failure);
            boolean newLeader = !now.leader().equals(status.leader());
            JoinList listed = mayForm() ? judgeJoinList() : joinList;
            Set<String> aliveNow = alive();
            boolean otherMembers = !aliveNow.equals(alive);
            if (!now.equals(status) || listed != joinList || otherMembers || !disk.equals(diskFailure)) {
                diskFailure = disk;
                status = now;
                joinList = listed;
                report = report();
                statusLog.update(report);
            }
            if (now.leader().isPresent() && !probing && !ready.future().isComplete()) {
                probing = true;
                register(VertxRegisters.RING)
                        .read()
                        .onSuccess(result -> ready.tryComplete())
                        .onComplete(result -> probing = false);
            }
            boolean led = leads;
            leads = consensus().isLeader();
            boolean actedForLeader = actsForLeader;
            actsForLeader = actsForLeader(now);
            alive = aliveNow;
            distances = consensus().distances().withIds(this::processOf);
            Set<String> followed = followers;
            followers = consensus().followers().stream()
                    .flatMap(id -> processOf(id).stream())
                    .collect(Collectors.toUnmodifiableSet());
            if (newLeader
                    || !followed.containsAll(followers)
                    || led != leads
                    || actedForLeader != actsForLeader
                    || otherMembers) {
                listeners.forEach(Runnable::run);
            }
        }

        private Optional<String> processOf(String id) {
            return ids.incarnationOf(id).map(Incarnation::id);
        }

        /** Records the group first, as the membership may get the ring before the next tick. */
        Future<@Nullable Buffer> read(String name) {
            Future<@Nullable Buffer> value = register(name).read();
            return name.equals(VertxRegisters.RING)
                    ? value.andThen(result -> recordGroup()).onSuccess(written::onRing)
                    : value;
        }

        private void recordGroup() {
            if (!consensus().leader().equals(status.leader())) {
                refresh();
            }
            registerBytes = consensus().registerBytes();
            consensus().generation().ifPresent(present -> groupBornMillis = present.bornMillis());
        }

        private boolean actsForLeader(ConsensusStatus now) {
            if (idle != listeners.isEmpty()) {
                idle = listeners.isEmpty();
                mesh.setNotice(IDLE, Boolean.toString(idle));
            }
            return !idle
                    && now.leader()
                            .flatMap(ids::incarnationOf)
                            .flatMap(incarnation -> mesh.helloOf(incarnation.id()))
                            .filter(hello ->
                                    Boolean.parseBoolean(hello.notices().get(IDLE)))
                            .isPresent();
        }

        private JoinList judgeJoinList() {
            return founderCount() == 0 || isFounder(ids.self()) ? JoinList.SUFFICIENT : JoinList.WITHOUT_THIS_MEMBER;
        }

        RaftStatus report() {
            RaftStatus plain = RaftReport.of(
                    status,
                    plan,
                    joinList,
                    id -> locationOf(id)
                            .map(Location::name)
                            .or(() -> VoterIds.nameOf(id))
                            .orElse(id),
                    ids::incarnationOf);
            return diskFailure.map(why -> RaftReport.withFailedDisk(plain, why)).orElse(plain);
        }

        private Set<String> alive() {
            long now = System.nanoTime();
            mesh.connected().forEach(id -> mesh.addressOf(id)
                    .ifPresent(address -> seenNanos.put(new Incarnation(id, address), now)));
            seenNanos.values().removeIf(seen -> now - seen >= RECONNECT_TIMEOUT.toNanos());
            return Stream.concat(
                            Stream.of(self.id()),
                            seenNanos.entrySet().stream()
                                    .filter(incarnation -> incarnation.getValue() == now
                                            || !ended.contains(incarnation.getKey(), false))
                                    .map(incarnation -> incarnation.getKey().id()))
                    .collect(Collectors.toUnmodifiableSet());
        }

        Consensus consensus() {
            Consensus begun = consensus;
            if (begun == null) {
                throw new IllegalStateException("registers: not begun (expected: an open mesh)");
            }
            return begun;
        }

        Register register(String name) {
            return registers.computeIfAbsent(name, consensus()::register);
        }

        /** Retries if a member that has just started learns of a format with higher limits. */
        Future<Long> count(String counter, OptionalLong expected, long value) {
            int before = writtenFormat();
            return consensus()
                    .count(counter, expected, value)
                    .recover(failure -> failure instanceof Counters.Full
                            ? written.read()
                                    .compose(known -> writtenFormat() > before
                                            ? count(counter, expected, value)
                                            : Future.failedFuture(failure))
                            : Future.failedFuture(failure));
        }

        Future<Void> close() {
            closed = true;
            Optional.ofNullable(consensus).ifPresent(Consensus::close);
            return directory.map(DataDirectory::close).orElseGet(Future::succeededFuture);
        }

        @Override
        public int format() {
            return mesh.format();
        }

        @Override
        public int priority() {
            return priority;
        }

        @Override
        public int writtenFormat() {
            return Math.min(written.get(), format());
        }

        @Override
        public Collection<String> connected() {
            return ids.connected();
        }

        @Override
        public boolean isSelfOrConnected(String id) {
            return VoterIds.isDurable(id)
                    ? ids.incarnationOf(id).isPresent()
                    : locationOf(id).isPresent();
        }

        @Override
        public void connect(String id) {
            if (VoterIds.isDurable(id)) {
                ids.connect(id);
            } else {
                // The check dials the member. If it is running, the connection stays open.
                boolean unused = hasEnded(id);
            }
        }

        @Override
        public boolean hasFinishedDiscovery() {
            // The consensus sees a peer only once its id has arrived, a round trip after the handshake.
            // That peer may have a group already.
            return mesh.hasSearched() && ids.knowsAllConnected() && (directory.isEmpty() || !isRefused());
        }

        /** Whether this member's start is about to fail. It must then store no group of its own. */
        private boolean isRefused() {
            return mesh.outdatedMember().isPresent()
                    || (mesh.connected().isEmpty()
                            && (!mesh.discoveredMembers().isEmpty()
                                    || mesh.unknownPeer().isPresent()));
        }

        @Override
        public boolean hasEnded(String id) {
            // A firewall can refuse connections to a running member. That is harmless only if
            // forming needs so many members that no group can form beside a working one.
            return hasEnded(id, plan.strict() && founderCount() == 0);
        }

        @Override
        public boolean isReplaced(String id) {
            return hasEnded(id, true);
        }

        private boolean hasEnded(String id, boolean certainly) {
            return !VoterIds.isDurable(id) && !id.equals(ids.self()) && ended.contains(Incarnation.of(id), certainly);
        }

        @Override
        public Optional<Location> locationOf(String id) {
            return id.equals(ids.self())
                    ? Optional.of(location)
                    : ids.incarnationOf(id).flatMap(incarnation -> mesh.helloOf(incarnation.id())
                            .map(hello -> new Location(
                                    hello.name(),
                                    incarnation.host(),
                                    hello.notices().getOrDefault(ZONE, ""))));
        }

        @Override
        public boolean isListed(String id) {
            return ids.incarnationOf(id)
                    .filter(incarnation -> mesh.isListed(incarnation.id()))
                    .isPresent();
        }

        @Override
        public int founderCount() {
            List<Set<String>> found = mesh.membersAtSeeds();
            boolean oneEach = found.stream().allMatch(at -> at.size() <= 1);
            return oneEach && found.size() >= plan.seats() ? found.size() : 0;
        }

        @Override
        public boolean mayForm() {
            return joinList != JoinList.TOO_SHORT;
        }

        @Override
        public boolean isFounder(String id) {
            return ids.isAmong(id, mesh.membersAtSeeds());
        }
    }

    /** The identity of this member. The id changes with each incarnation; the name does not. */
    public record Self(String id, String name, Optional<DataDirectory> directory) {}

    private MemberRegisters(Vertx vertx, Mesh mesh, Self member, boolean loopback, CarabinerOptions options) {
        CarabinerOptions.Cluster settings = options.cluster();
        this.vertx = vertx;
        this.mesh = mesh;
        this.directory = member.directory();
        this.priority = options.priority();
        this.self = new Incarnation(member.id(), mesh.address().toString());
        this.location = new Location(member.name(), self.host(), options.zone().orElse(""));
        this.alive = Set.of(member.id());
        this.host = new ConsensusHost(
                new VoterPlan(settings.voters(), settings.isStrict()), JoinList.of(settings, loopback));
        this.report = host.report();
    }

    /**
     * Starts the consensus. If the journal cannot be written, fails and releases the directory.
     *
     * @param loopback whether only this host can reach the mesh
     */
    public static Future<MemberRegisters> open(
            Vertx vertx, Mesh mesh, Self member, boolean loopback, CarabinerOptions options) {
        MemberRegisters registers = new MemberRegisters(vertx, mesh, member, loopback, options);
        return registers
                .call(() -> registers
                        .host
                        .start(options.cluster())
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

    Register register(String name) {
        return new Register() {
            @Override
            public Optional<Buffer> peek() {
                return isCoordinating() ? host.register(name).peek() : Optional.empty();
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
                return actsForLeader
                        ? compareAndSet(expected, next)
                        : call(() -> host.register(name).compareAndSetAsLeader(expected, next));
            }

            @Override
            public Future<Boolean> extend(Buffer expected, Buffer next) {
                return isCoordinating() ? host.register(name).extend(expected, next) : compareAndSet(expected, next);
            }
        };
    }

    /** Changes a counter once; see {@link Consensus#count}. */
    Future<Long> count(String counter, OptionalLong expected, long value) {
        return call(() -> host.count(counter, expected, value));
    }

    /**
     * Makes a voter start a new group from its registers, after a majority of the voters has ended.
     *
     * @param memberId of that voter
     * @return the id of the new group; fails with {@code conflict} or {@code unavailable}
     */
    public Future<String> beginAnew(String memberId) {
        return call(() -> Recovery.run(host.consensus(), host.timers, host.ids, memberId));
    }

    /** Completes after the first successful read of a register. */
    public Future<Void> ready() {
        return ready.future();
    }

    /** Returns the status of the consensus as of the last tick. */
    public RaftStatus status() {
        return report;
    }

    /** Returns the statistics of the journal; empty without a data directory. */
    public Optional<JournalStats> journal() {
        return directory.map(DataDirectory::stats);
    }

    @Override
    public Set<String> ids() {
        return alive;
    }

    @Override
    public boolean leads() {
        return leads;
    }

    @Override
    public Optional<String> leader() {
        return report.group().flatMap(RaftStatus.Group::leader);
    }

    @Override
    public boolean isFollowedBy(String id) {
        return followers.contains(id);
    }

    /** Returns the distances as of the last tick. */
    public Distances distances() {
        return distances;
    }

    @Override
    public long registerBytes() {
        return registerBytes;
    }

    /** Whether this member is the leader, or maintains the ring because the leader does not. */
    @Override
    public boolean mayRemoveOthers() {
        return leads || actsForLeader;
    }

    @Override
    public long groupBornMillis() {
        return groupBornMillis;
    }

    /**
     * Calls {@code listener} on the coordination context when {@link #ids} or the leader has
     * changed. A member without a listener counts as one that does not maintain the ring.
     */
    public Runnable onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Returns how many listeners there are. */
    public int listeners() {
        return listeners.size();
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
        return call(() -> {
            host.statusLog.end();
            return host.consensus().leave();
        });
    }

    /** Stops the consensus of this member. Completes when its data directory is free. */
    public Future<Void> close() {
        return call(host::close);
    }
}
