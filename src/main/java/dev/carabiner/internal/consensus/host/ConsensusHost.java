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
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.SystemTicker;
import io.vertx.core.Future;
import io.vertx.core.Promise;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs this member's {@link Consensus} on the mesh, and is its failure detector. Confined to the
 * coordination context, except for the getters from {@link #view} on.
 */
final class ConsensusHost implements PeerConnections {
    private static final Duration TICK_INTERVAL = Duration.ofMillis(100);
    /** How long a disconnected member still counts as alive, unless it is known to have ended. */
    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(1);

    /** The notice with the zone of a member. */
    private static final String ZONE = "zone";

    /** The notice "I do not maintain the ring", as from an application before its first lock. */
    private static final String IDLE = "idle";

    private final Mesh mesh;
    private final Incarnation self;
    private final Location location;
    private final int priority;
    private final Optional<DataDirectory> directory;
    private final List<Runnable> listeners;
    private final Promise<Void> ready = Promise.promise();

    /** What other threads may read. */
    private volatile View view;

    private volatile long groupBornMillis;
    private volatile long registerBytes;

    private final MemberIds ids;
    private final RegisterBus bus;
    private final EndedIncarnations ended;
    private final Map<Incarnation, Long> seenNanos = new HashMap<>();
    private final VoterPlan plan;
    private final Map<String, Register> registers = new HashMap<>();
    private final ContextTimers timers;
    private final RaftStatusLog statusLog = new RaftStatusLog();
    private final WrittenFormat written = new WrittenFormat(this::register, new SystemTicker());
    private Optional<String> diskFailure = Optional.empty();
    private @Nullable Consensus consensus;
    private ConsensusStatus status = ConsensusStatus.UNKNOWN;
    private JoinList joinList;
    private boolean probing;
    private boolean idle;
    private boolean closed;

    /**
     * The cluster as of the last tick.
     *
     * @param actsForLeader whether this member maintains the ring and the leader does not
     */
    record View(
            RaftStatus report,
            Set<String> alive,
            boolean leads,
            boolean actsForLeader,
            Set<String> followers,
            Distances distances) {}

    ConsensusHost(
            Mesh mesh,
            MemberRegisters.Self member,
            boolean loopback,
            CarabinerOptions options,
            List<Runnable> listeners) {
        CarabinerOptions.Cluster settings = options.cluster();
        this.mesh = mesh;
        this.timers = new ContextTimers(mesh.context());
        this.directory = member.directory();
        this.priority = options.priority();
        this.self = new Incarnation(member.id(), mesh.address().toString());
        this.location = new Location(member.name(), self.host(), options.zone().orElse(""));
        this.listeners = listeners;
        this.joinList = JoinList.of(settings, loopback);
        this.plan = new VoterPlan(settings.voters(), settings.isStrict());
        this.ids = new MemberIds(
                mesh, self, directory.map(own -> own.voter(location.name())).orElseGet(self::toString));
        this.bus = new RegisterBus(mesh, ids);
        this.ended = new EndedIncarnations(mesh, this::refresh);
        this.view = new View(report(), Set.of(member.id()), false, false, Set.of(), Distances.NONE);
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
                .map(own ->
                        own.start(mesh.context(), location.name(), environment).map(environment::with))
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
        View before = view;
        RaftStatus report = before.report();
        boolean otherMembers = !aliveNow.equals(before.alive());
        if (!now.equals(status) || listed != joinList || otherMembers || !disk.equals(diskFailure)) {
            diskFailure = disk;
            status = now;
            joinList = listed;
            report = report();
            statusLog.update(report);
        }

        Set<String> followers = consensus().followers().stream()
                .flatMap(id -> processOf(id).stream())
                .collect(Collectors.toUnmodifiableSet());
        view = new View(
                report,
                aliveNow,
                consensus().isLeader(),
                actsForLeader(now),
                followers,
                consensus().distances().withIds(this::processOf));
        if (now.leader().isPresent() && !probing && !ready.future().isComplete()) {
            probing = true;
            register(VertxRegisters.RING)
                    .read()
                    .onSuccess(result -> ready.tryComplete())
                    .onComplete(result -> probing = false);
        }
        if (newLeader
                || !before.followers().containsAll(followers)
                || before.leads() != view.leads()
                || before.actsForLeader() != view.actsForLeader()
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
                        .filter(hello -> Boolean.parseBoolean(hello.notices().get(IDLE)))
                        .isPresent();
    }

    private JoinList judgeJoinList() {
        return founderCount() == 0 || isFounder(ids.self()) ? JoinList.SUFFICIENT : JoinList.WITHOUT_THIS_MEMBER;
    }

    private RaftStatus report() {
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
                                .filter(incarnation ->
                                        incarnation.getValue() == now || !ended.contains(incarnation.getKey(), false))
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

    Future<String> beginAnew(String memberId) {
        return Recovery.run(consensus(), timers, ids, memberId);
    }

    Future<Void> leave() {
        statusLog.end();
        return consensus().leave();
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

    View view() {
        return view;
    }

    Future<Void> ready() {
        return ready.future();
    }

    long groupBornMillis() {
        return groupBornMillis;
    }

    long registerBytes() {
        return registerBytes;
    }
}
