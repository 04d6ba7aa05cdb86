package dev.carabiner.internal.hazelcast;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.config.TcpIpConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.OperationTimeoutException;
import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.internal.base.text.Environment;
import dev.carabiner.internal.consensus.host.DataDirectory;
import dev.carabiner.internal.consensus.host.MemberRegisters;
import dev.carabiner.internal.consensus.host.RegisterMap;
import dev.carabiner.internal.consensus.host.SharedCounter;
import dev.carabiner.internal.mesh.Endpoint;
import dev.carabiner.internal.ports.StopReason;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.net.BindException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code CarabinerClusterManager}. Applications can call every public method of this
 * class. The services of a member use {@link ClusterMember} instead.
 */
public abstract class HazelcastCluster extends HazelcastClusterManager {
    private static final System.Logger LOG = System.getLogger(HazelcastCluster.class.getName());

    /** How long a member that leaves waits until another one votes in its place. */
    private static final long RELEASE_TIMEOUT_SECONDS = 5;

    /**
     * The configuration that the application had before; empty if it has none, or passed options.
     */
    private final Optional<HazelcastFile> file;

    private final CarabinerOptions options;
    private final BusTls bus;
    private final SharedSettings settings;
    private final String memberId = UUID.randomUUID().toString();
    private final MemberMesh mesh;
    /**
     * Whether the mesh finds the other members, and not Hazelcast as the application configured it.
     */
    private final boolean meshDiscovers;

    private final LocalConsumers lockEventConsumers = new LocalConsumers(ClusterMember.LOCK_EVENTS);
    private final RegistrationRepair.Register entries = new RegistrationRepair.Register();
    private final ProvidedLocks locks = new ProvidedLocks();
    private final Promise<StopReason> stopped = Promise.promise();
    private final Promise<Void> left = Promise.promise();
    private volatile @Nullable Vertx vertx;
    private volatile @Nullable JoinedCluster joinedCluster;
    private volatile Optional<MemberRegisters> registers = Optional.empty();
    private volatile Optional<RegistrationRepair> registrationRepair = Optional.empty();
    private volatile boolean busSecured;

    /** Whether this member has a data directory with which it has not been in a cluster yet. */
    private volatile boolean newDirectory;

    protected HazelcastCluster() {
        this(CarabinerOptions.load(Environment.ofProcess(), Map.of()), HazelcastFile.find());
        LOG.log(
                System.Logger.Level.INFO,
                file.map(found -> "the cluster is configured by " + found.url())
                        .orElse("no cluster.xml: the cluster.* settings are used to find other members"));
    }

    protected HazelcastCluster(CarabinerOptions options) {
        this(options, Optional.empty());
    }

    private HazelcastCluster(CarabinerOptions options, Optional<HazelcastFile> file) {
        SupportedVersions.check();
        this.file = file;
        this.options = file.map(found -> found.completed(options)).orElse(options);
        noteSettings(options);
        this.bus = BusTls.read(this.options.cluster());
        this.settings = SharedSettings.of(this.options, bus);
        this.mesh = new MemberMesh(this.options, settings, bus, memberId);
        this.meshDiscovers = file.isEmpty() || this.options.isSet("cluster.join");
        if (file.isPresent() && meshDiscovers && !this.options.isSet("cluster.host")) {
            throw new IllegalArgumentException(
                    "cluster.join: set together with " + file.get().url()
                            + " (expected: cluster.host too, an address of this host that other members can reach)");
        }
    }

    protected HazelcastCluster(Config config) {
        super(config);
        SupportedVersions.check();
        this.file = Optional.empty();
        CarabinerOptions found = CarabinerOptions.load(Environment.ofProcess(), Map.of());
        int raft = config.getCPSubsystemConfig().getCPMemberCount();
        this.options = raft == 0 ? found : found.with("cluster.raft", Integer.toString(raft));
        HazelcastConfig.withoutConsensus(config);
        this.bus = BusTls.read(options.cluster());
        this.settings = SharedSettings.of(options, bus);
        this.mesh = new MemberMesh(options, settings, bus, memberId);
        this.meshDiscovers = false;
        noteSettings(options);
        MemberAdmission.prepare(config, settings, memberId);
    }

    private static void noteSettings(CarabinerOptions options) {
        options.deprecations().forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        List<String> ignored = options.ignoredVariables();
        if (!ignored.isEmpty()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "ignoring environment variables that the platform sets for a service: {0}",
                    String.join(", ", ignored));
        }
    }

    /**
     * Adds what {@code cluster.tls} requires to {@code eventBus}, and returns it: TLS with
     * certificates on both sides. A cluster manager cannot do that by itself, as the event bus
     * exists before it does. If {@code cluster.tls} is set and this method was not called, joining
     * fails. If {@code cluster.tls} is not set, this method changes nothing.
     */
    @CanIgnoreReturnValue
    public EventBusOptions secured(EventBusOptions eventBus) {
        busSecured = true;
        return bus.applied(eventBus);
    }

    @Override
    public void init(Vertx owner) {
        super.init(owner);
        vertx = owner;
    }

    /** Called by the event bus as soon as it listens. */
    @Override
    public void setNodeInfo(NodeInfo eventBus, Completable<Void> promise) {
        NodeInfo described = meshDiscovers ? eventBus : MeshNodes.describe(eventBus, mesh.address());
        // The first call can get lost, as againAfter says.
        tellNodeInfo(described)
                .recover(failure -> failure instanceof OperationTimeoutException
                        ? tellNodeInfo(described)
                        : Future.failedFuture(failure))
                .onComplete(promise);
        mesh.watchCertificates(vertx());
    }

    private Future<Void> tellNodeInfo(NodeInfo info) {
        Promise<Void> told = Contexts.promise(vertx());
        super.setNodeInfo(info, told);
        return told.future();
    }

    /** Called by the parent class, on a worker, if it was given no configuration. */
    @Override
    public Config loadConfig() {
        Optional<TcpIpConfig> discovery = meshDiscovers
                ? Optional.of(new MeshDiscovery(vertx(), mesh.get(), mesh.name(), memberId))
                : Optional.empty();
        Config config = file.map(found -> HazelcastConfig.complete(found.config(), options, discovery))
                .orElseGet(() -> HazelcastConfig.of(options, discovery.orElseThrow()));
        MemberAdmission.prepare(config, settings, memberId);
        return config;
    }

    /**
     * Refuses the configuration: the settings that members compare are those of the constructor.
     *
     * @throws UnsupportedOperationException always
     */
    @Override
    public void setConfig(Config config) {
        throw new UnsupportedOperationException("setConfig: too late (expected: new CarabinerClusterManager(config))");
    }

    @Override
    public void join(Completable<Void> promise) {
        if (bus.isOn() && !busSecured) {
            promise.fail(new IllegalStateException(
                    "cluster.tls: set (expected: an event bus with the same TLS settings; call"
                            + " setEventBusOptions(clusterManager.secured(new EventBusOptions())) on VertxOptions)"));
            return;
        }
        if (meshDiscovers && file.isEmpty()) {
            warnOfNetwork();
        }
        Future<Void> joined = meshDiscovers
                ? openMesh()
                        .compose(open -> mesh.found(vertx()))
                        .compose(found -> newDirectory ? mesh.refuseOutdated(vertx()) : Future.succeededFuture())
                        .compose(found -> joinHazelcast())
                : joinHazelcast().compose(here -> openMeshBesideHazelcast());
        joined.onSuccess(here -> tellHazelcastAddress())
                .compose(told -> admit())
                .recover(failure ->
                        closeMesh().transform(closed -> terminate()).transform(ended -> Future.failedFuture(failure)))
                .onComplete(promise);
    }

    private void warnOfNetwork() {
        CarabinerOptions.Cluster cluster = options.cluster();
        if (!cluster.isLoopback()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cluster.host is {0}: {1}; restrict access to members with a private network, a"
                            + " firewall or WireGuard",
                    cluster.host(),
                    bus.isOn()
                            ? "cluster.port has no encryption and no password; anyone who reaches it"
                                    + " can disrupt the event bus, but not the locks"
                            : "the cluster ports have no encryption and no password; anyone who"
                                    + " reaches them can take any lock (cluster.tls helps)");
        }
    }

    private Future<Void> admit() {
        HazelcastInstance hazelcast = getHazelcastInstance();
        MemberAdmission admission = new MemberAdmission(hazelcast.getCluster(), settings);
        Optional<String> refusal = admission.refusal();
        if (refusal.isPresent()) {
            return refuse(refusal.get());
        }
        // If Hazelcast ends by itself, this member serves no more, and the others should not
        // wait for it.
        joinedCluster = new JoinedCluster(hazelcast, vertx(), admission, stopped, () -> {
            var unused = closeMesh();
        });
        registrationRepair = Optional.of(entries.keep(vertx(), hazelcast, getNodeId(), this::getNodeInfo));
        if (bus.isOn()) {
            UnknownParticipants.watch(hazelcast.getCluster(), mesh.get(), registers()::mayRemoveOthers);
        }
        if (!meshDiscovers) {
            MeshNodes.follow(vertx(), mesh.get(), this::getNodes, this::getNodeInfo);
        }
        return Future.succeededFuture();
    }

    private Future<Void> closeMesh() {
        Future<Void> free = registers
                .map(MemberRegisters::close)
                .orElseGet(Future::succeededFuture)
                .timeout(RELEASE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .otherwiseEmpty();
        return mesh.close().compose(closed -> free);
    }

    private Future<Void> joinHazelcast() {
        return tryHazelcast()
                .recover(failure -> failure instanceof OperationTimeoutException
                        ? againAfter(failure)
                        : Future.failedFuture(explained(failure)));
    }

    private Future<Void> tryHazelcast() {
        Promise<Void> joined = Contexts.promise(vertx());
        super.join(joined);
        return joined.future();
    }

    /**
     * Starts Hazelcast anew. When a member notices the end of an earlier life of this one, it
     * closes the connections to their common address, also the new one. Hazelcast waits in vain for
     * the answers to what it sent there.
     */
    private Future<Void> againAfter(Throwable failure) {
        LOG.log(System.Logger.Level.WARNING, "joining took too long; retrying: {0}", failure.getMessage());
        // Leaving fails, for Hazelcast has ended then; but the parent class joins only after
        // it has left.
        return terminate()
                .compose(ended -> leaveHazelcast().otherwiseEmpty())
                .compose(left -> tryHazelcast())
                .recover(again -> Future.failedFuture(explained(again)));
    }

    private Future<Void> openMesh() {
        CarabinerOptions.Cluster cluster = options.cluster();
        String clusterName = file.filter(found -> !options.isSet("cluster.name"))
                .map(found -> found.config().getClusterName())
                .orElse(cluster.name());
        return openRegisters(clusterName, cluster.host(), cluster.host(), cluster.isLoopback());
    }

    private Future<Void> openMeshBesideHazelcast() {
        String announced = hazelcastAddress().getHost();
        // There is no host if the announced address is that of another one, which forwards.
        String host = Optional.ofNullable(clusterHost()).orElse("0.0.0.0");
        // Hazelcast has resolved its own address already.
        boolean loopback = getHazelcastInstance()
                .getCluster()
                .getLocalMember()
                .getSocketAddress()
                .getAddress()
                .isLoopbackAddress();
        return openRegisters(clusterName(), host, announced, loopback);
    }

    /** The registers need only the data directory and the mesh, and form while Hazelcast is still starting. */
    private Future<Void> openRegisters(String clusterName, String host, String announcedHost, boolean loopback) {
        return DataDirectory.open(vertx(), clusterName, options).compose(directory -> {
            newDirectory = directory.filter(own -> !own.resumes()).isPresent();
            return mesh.open(vertx(), clusterName, host, announcedHost, directory)
                    .onFailure(refused -> directory.ifPresent(DataDirectory::abandon))
                    .map(open -> new MemberRegisters.Self(memberId, mesh.name(), directory))
                    .compose(self -> MemberRegisters.open(vertx(), mesh.get(), self, loopback, options))
                    .onSuccess(opened -> registers = Optional.of(opened))
                    .mapEmpty();
        });
    }

    private void tellHazelcastAddress() {
        Address address = hazelcastAddress();
        mesh.notice(SeedChoice.NOTICE, new Endpoint(address.getHost(), address.getPort()).toString());
    }

    private Address hazelcastAddress() {
        return getHazelcastInstance().getCluster().getLocalMember().getAddress();
    }

    private Future<Void> refuse(String reason) {
        return leaveHazelcast().transform(gone -> Future.failedFuture(new IllegalStateException(reason)));
    }

    private Throwable explained(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException) {
                CarabinerOptions.Cluster cluster = options.cluster();
                return new IllegalStateException(
                        "cluster.port: " + cluster.port().number() + " (expected: a free port on " + cluster.host()
                                + ")",
                        failure);
            }
        }
        return failure;
    }

    @Override
    public void leave(Completable<Void> promise) {
        JoinedCluster current = joinedCluster;
        if (current == null) {
            promise.succeed(); // It never joined, or the failed join was cleaned up already.
            return;
        }
        locks.leave()
                .transform(over -> mesh.finishStopping())
                .transform(unneeded -> giveUpVote(current))
                .transform(released -> closeMesh())
                .transform(closed -> leaveHazelcast())
                .andThen(out -> left.tryComplete())
                .onComplete(promise);
    }

    Future<Void> left() {
        return left.future();
    }

    /** Gives up the vote of this member, if it has one. Ends within seconds, and never fails. */
    private Future<Void> giveUpVote(JoinedCluster current) {
        registrationRepair.ifPresent(RegistrationRepair::close);
        current.close();
        return registers
                .map(MemberRegisters::leave)
                .orElseGet(Future::succeededFuture)
                .timeout(RELEASE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .onFailure(late -> LOG.log(
                        System.Logger.Level.WARNING,
                        "this member is leaving while still a voter, because no other member replaced it"
                                + " within {0} s",
                        RELEASE_TIMEOUT_SECONDS))
                .otherwiseEmpty();
    }

    private Future<Void> leaveHazelcast() {
        Promise<Void> left = Contexts.promise(vertx());
        super.leave(left);
        return left.future();
    }

    /**
     * Terminates Hazelcast, if it runs, without notice to the other members; they notice at once as
     * the sockets close. Leaving after that fails, and the failure says nothing new. The parent
     * class does not terminate it when joining fails half-way. What runs on then would stay a
     * member, and keep its port, for as long as the process lives.
     */
    private Future<Void> terminate() {
        return vertx().executeBlocking(() -> {
                    HazelcastInstance started = getHazelcastInstance();
                    if (started != null) {
                        started.getLifecycleService().terminate();
                    }
                    return "terminated";
                })
                .mapEmpty();
    }

    @Override
    public void addRegistration(String address, RegistrationInfo consumer, Completable<Void> promise) {
        lockEventConsumers.added(address, consumer);
        entries.added(address, consumer);
        super.addRegistration(address, consumer, promise);
    }

    @Override
    public void removeRegistration(String address, RegistrationInfo consumer, Completable<Void> promise) {
        lockEventConsumers.removed(address, consumer);
        entries.removed(address, consumer);
        super.removeRegistration(address, consumer, promise);
    }

    @Override
    @SuppressWarnings("unchecked") // The registers are one map, with one type of key and value.
    public <K, V> void getAsyncMap(String name, Completable<AsyncMap<K, V>> promise) {
        if (!name.equals(RegisterMap.NAME)) {
            super.getAsyncMap(name, promise);
            return;
        }
        AsyncMap<String, Buffer> map =
                new RegisterMap(vertx(), registers(), options.locks().shards());
        promise.succeed((AsyncMap<K, V>) map);
    }

    @Override
    public void getCounter(String name, Completable<Counter> promise) {
        promise.succeed(new SharedCounter(registers(), name));
    }

    @Override
    public void getLockWithTimeout(String name, long timeoutMillis, Completable<Lock> promise) {
        locks.acquire(vertx(), name, Duration.ofMillis(timeoutMillis)).onComplete(promise);
    }

    CarabinerOptions options() {
        return options;
    }

    ProvidedLocks locks() {
        return locks;
    }

    LocalConsumers lockEventConsumers() {
        return lockEventConsumers;
    }

    MemberRegisters registers() {
        return registers.orElseThrow(() ->
                new IllegalStateException("cluster manager: not joined (expected: a clustered Vert.x that is up)"));
    }

    Future<StopReason> stopped() {
        return stopped.future();
    }

    void beginLeaving() {
        registers.ifPresent(MemberRegisters::prepareToLeave);
        JoinedCluster current = joinedCluster;
        if (current != null) {
            current.close();
        }
    }

    String clusterName() {
        return getHazelcastInstance().getConfig().getClusterName();
    }

    MemberMesh mesh() {
        return mesh;
    }

    String memberId() {
        return memberId;
    }

    Vertx vertx() {
        Vertx owner = vertx;
        if (owner == null) {
            throw new IllegalStateException(
                    "cluster manager: no Vert.x (expected: Vertx.builder().withClusterManager)");
        }
        return owner;
    }
}
