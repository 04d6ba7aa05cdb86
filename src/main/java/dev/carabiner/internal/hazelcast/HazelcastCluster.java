package dev.carabiner.internal.hazelcast;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.OperationTimeoutException;
import com.hazelcast.spi.exception.RetryableHazelcastException;
import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.internal.base.text.Environment;
import dev.carabiner.internal.consensus.host.DataDirectory;
import dev.carabiner.internal.consensus.host.MemberRegisters;
import dev.carabiner.internal.consensus.host.RegisterMap;
import dev.carabiner.internal.consensus.host.SharedCounter;
import dev.carabiner.internal.mesh.Endpoint;
import dev.carabiner.internal.ports.StopReason;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.LibraryVersions;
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
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.net.BindException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code CarabinerClusterManager}. Applications can call every public method of this
 * class. The services of a member use {@link ClusterMember} instead.
 */
@SuppressWarnings("UnnecessaryMethodReference") // See the initializer.
public abstract class HazelcastCluster extends HazelcastClusterManager {
    private static final System.Logger LOG = System.getLogger(HazelcastCluster.class.getName());

    /** How long a member that leaves waits until another one votes in its place. */
    private static final long RELEASE_TIMEOUT_SECONDS = 5;

    private static final long UNREGISTER_TIMEOUT_SECONDS = 2;

    private static final int REJOIN_LIMIT = 3;
    /** Lets the other members notice the end of the last attempt, or they would disturb the next one too. */
    private static final long REJOIN_DELAY_SECONDS = 2;

    // This class must load with Vert.x 4 to get this far. That has no Completable, so a Promise is
    // never passed as one here, but only its method.
    {
        LibraryVersions.require();
    }

    private final String memberId = UUID.randomUUID().toString();
    private final OwnClasses ownClasses = OwnClasses.ofCaller();
    private final Supplier<CarabinerOptions> ownOptions;
    /** Finds the configuration that the application had before, if it passed nothing. */
    private final Supplier<Optional<HazelcastFile>> file;
    /** Whether the application has started Hazelcast, and ends it too. */
    private final boolean borrowed;

    private final LocalConsumers lockEventConsumers = new LocalConsumers(ClusterMember.LOCK_EVENTS);
    private final RegistrationRepair.Register entries = new RegistrationRepair.Register();
    private final ProvidedLocks locks = new ProvidedLocks();
    private final GatewayRoutes routes = new GatewayRoutes(this);
    private final QuietLibraries quiet = new QuietLibraries(System::nanoTime);
    private final Promise<StopReason> stopped = Promise.promise();
    private final Promise<Void> left = Promise.promise();
    private volatile @Nullable ClusterSetup setup;
    private volatile @Nullable Vertx vertx;
    private volatile @Nullable JoinedCluster joinedCluster;
    private volatile Optional<MemberRegisters> registers = Optional.empty();
    private volatile Optional<RegistrationRepair> registrationRepair = Optional.empty();
    private volatile boolean busSecured;

    /** Whether this member has a data directory with which it has not been in a cluster yet. */
    private volatile boolean newDirectory;

    /** Reads no settings yet: a service loader makes several managers, also for a Vert.x without a cluster. */
    protected HazelcastCluster() {
        this.ownOptions = HazelcastCluster::optionsOfProcess;
        this.file = HazelcastFile.finder();
        this.borrowed = false;
    }

    protected HazelcastCluster(CarabinerOptions options) {
        this.ownOptions = () -> options;
        this.file = Optional::empty;
        this.borrowed = false;
        this.setup = ClusterSetup.of(options, Optional.empty(), memberId);
    }

    protected HazelcastCluster(Config config) {
        super(config);
        this.ownOptions = HazelcastCluster::optionsOfProcess;
        this.file = Optional::empty;
        this.borrowed = false;
        // Only as a check, for the application may still change the configuration.
        var unused = ClusterSetup.of(optionsOfProcess(), config, memberId);
    }

    protected HazelcastCluster(HazelcastInstance hazelcast, CarabinerOptions options) {
        super(hazelcast);
        this.ownOptions = () -> options;
        this.file = Optional::empty;
        this.borrowed = true;
        this.setup = ClusterSetup.besideRunningHazelcast(options, memberId);
    }

    protected HazelcastCluster(HazelcastInstance hazelcast) {
        this(hazelcast, optionsOfProcess());
    }

    private static CarabinerOptions optionsOfProcess() {
        return CarabinerOptions.load(Environment.ofProcess(), Map.of());
    }

    /** Reads the settings at the first call, which comes before or from {@link #join}. */
    private ClusterSetup setup() {
        ClusterSetup known = setup;
        if (known == null) {
            Config passed = getConfig();
            known = passed == null
                    ? ClusterSetup.of(ownOptions.get(), file.get(), memberId)
                    : ClusterSetup.of(ownOptions.get(), passed, memberId);
            setup = known;
        }
        return known;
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
        return setup().bus().applied(eventBus);
    }

    @Override
    public void init(Vertx owner) {
        super.init(owner);
        vertx = owner;
    }

    /** Called by the event bus as soon as it listens. */
    @Override
    public void setNodeInfo(NodeInfo eventBus, Completable<Void> promise) {
        LateAdmission admission = new LateAdmission(vertx(), this, setup().settings());
        NodeInfo described =
                setup().meshDiscovers() ? eventBus : admission.describe(MeshNodes.describe(eventBus, mesh().address()));
        // Retry once. After a restart, other members may close the connection that carries this write
        // (see againAfter). If that also interrupts a migration, its partition refuses writes for a while.
        tellNodeInfo(described)
                .recover(failure -> isTransient(failure) ? tellNodeInfo(described) : Future.failedFuture(failure))
                .compose(published -> admission.check())
                .onSuccess(admitted -> {
                    if (!setup().meshDiscovers()) {
                        MeshNodes.follow(vertx(), mesh().get(), this::getNodes, this::getNodeInfo);
                    }
                })
                .onComplete(promise);
        mesh().watchCertificates(vertx());
    }

    private Future<Void> tellNodeInfo(NodeInfo info) {
        Promise<Void> published = Contexts.promise(vertx());
        super.setNodeInfo(info, published::complete);
        return published.future();
    }

    /**
     * Returns a new copy of the configuration that this manager uses if it is given none: the
     * application's {@code cluster.xml}, or else what Carabiner's settings say, without multicast.
     * Change it, and pass it to {@link #setConfig}. Members find each other as they would have,
     * unless you turn on a discovery of Hazelcast in it.
     */
    @Override
    public Config loadConfig() {
        return ClusterSetup.of(ownOptions.get(), file.get(), memberId).load(ownClasses);
    }

    /**
     * Uses this configuration, as the constructor that takes one does. Has no effect on a Hazelcast
     * that the application has started.
     *
     * @throws IllegalStateException if a Vert.x has this manager already
     */
    @Override
    public void setConfig(Config config) {
        if (vertx != null) {
            throw new IllegalStateException("setConfig: too late (expected: a call before buildClustered)");
        }
        super.setConfig(config);
        if (!borrowed) {
            setup = null;
        }
    }

    @Override
    public void join(Completable<Void> promise) {
        try {
            setup().report();
        } catch (RuntimeException unusable) {
            promise.fail(unusable);
            return;
        }
        if (setup().bus().isOn() && !busSecured) {
            promise.fail(new IllegalStateException(
                    "cluster.tls: set (expected: an event bus with the same TLS settings; call"
                            + " setEventBusOptions(clusterManager.secured(new EventBusOptions())) on VertxOptions)"));
            return;
        }
        QuietLibraries.setLevels();
        Future<Void> joined = setup().meshDiscovers()
                ? openMesh()
                        .compose(open -> mesh().found(vertx()))
                        .compose(found -> newDirectory ? mesh().refuseOutdated(vertx()) : Future.succeededFuture())
                        .compose(found -> joinHazelcast())
                : joinHazelcast().compose(here -> openMeshBesideHazelcast());
        joined.onSuccess(here -> tellHazelcastAddress())
                .compose(published -> admit())
                .recover(failure ->
                        closeMesh().transform(closed -> terminate()).transform(ended -> Future.failedFuture(failure)))
                .onComplete(promise);
    }

    private Future<Void> admit() {
        HazelcastInstance hazelcast = getHazelcastInstance();
        MemberAdmission admission = new MemberAdmission(hazelcast.getCluster(), setup().settings());
        Optional<String> refusal = admission.refusal();
        if (refusal.isPresent()) {
            return refuse(refusal.get());
        }
        // If Hazelcast ends by itself, this member serves no more, and the others should not
        // wait for it.
        joinedCluster =
                new JoinedCluster(hazelcast, vertx(), admission, stopped, new JoinedCluster.Ending(!borrowed, () -> {
                    var unused = closeMesh();
                }));
        registrationRepair = Optional.of(entries.keep(vertx(), hazelcast, getNodeId(), this::getNodeInfo));
        quiet.follow(mesh().get(), hazelcastAddress());
        routes.follow(mesh().get(), hazelcast.getCluster());
        if (setup().bus().isOn()) {
            UnknownParticipants.watch(hazelcast.getCluster(), mesh().get(), registers()::mayRemoveOthers);
        }
        return Future.succeededFuture();
    }

    private Future<Void> closeMesh() {
        Future<Void> free = registers
                .map(MemberRegisters::close)
                .orElseGet(Future::succeededFuture)
                .timeout(RELEASE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .otherwiseEmpty();
        return mesh().close().compose(closed -> free);
    }

    private Future<Void> joinHazelcast() {
        return configureHazelcast()
                .compose(configured -> tryHazelcast())
                .recover(failure -> againAfter(failure, REJOIN_LIMIT));
    }

    private Future<?> configureHazelcast() {
        return borrowed
                ? Future.succeededFuture()
                : vertx().executeBlocking(() -> setup().hazelcast(vertx(), ownClasses))
                        .onSuccess(config -> super.setConfig(config));
    }

    private Future<Void> tryHazelcast() {
        Promise<Void> joined = Contexts.promise(vertx());
        super.join(joined::complete);
        return joined.future();
    }

    /**
     * Starts Hazelcast anew. When a member notices the end of an earlier incarnation of this one,
     * it closes the connections to their common address, also the new one. Hazelcast waits in vain
     * for the responses to requests on that connection.
     */
    private Future<Void> againAfter(Throwable failure, int attemptsLeft) {
        if (attemptsLeft == 0 || !isTransient(failure)) {
            return Future.failedFuture(explained(failure));
        }
        LOG.log(System.Logger.Level.WARNING, "joining took too long; retrying: {0}", failure.getMessage());
        // Leaving fails, for Hazelcast has ended then; but the parent class joins only after
        // it has left.
        return terminate()
                .compose(ended -> leaveHazelcast().otherwiseEmpty())
                .compose(left -> vertx().timer(REJOIN_DELAY_SECONDS, TimeUnit.SECONDS))
                .compose(later -> tryHazelcast())
                .recover(again -> againAfter(again, attemptsLeft - 1));
    }

    private static boolean isTransient(Throwable failure) {
        return failure instanceof OperationTimeoutException || failure instanceof RetryableHazelcastException;
    }

    private Future<Void> openMesh() {
        CarabinerOptions.Cluster cluster = options().cluster();
        return openRegisters(setup().clusterName(), cluster.host(), cluster.host(), cluster.isLoopback());
    }

    private Future<Void> openMeshBesideHazelcast() {
        String announced = hazelcastAddress().getHost();
        // Hazelcast has resolved its own address already.
        boolean loopback = getHazelcastInstance()
                .getCluster()
                .getLocalMember()
                .getSocketAddress()
                .getAddress()
                .isLoopbackAddress();
        // There is no host if the announced address is that of another one, which forwards, or if
        // the application has started Hazelcast.
        String host = Optional.ofNullable(clusterHost()).orElse(borrowed && loopback ? announced : "0.0.0.0");
        return openRegisters(clusterName(), host, announced, loopback);
    }

    /** The registers need only the data directory and the mesh, and form while Hazelcast is still starting. */
    private Future<Void> openRegisters(String clusterName, String host, String announcedHost, boolean loopback) {
        return DataDirectory.open(vertx(), clusterName, options()).compose(directory -> {
            newDirectory = directory.filter(own -> !own.resumes()).isPresent();
            return mesh().open(vertx(), clusterName, host, announcedHost, directory)
                    .onFailure(refused -> directory.ifPresent(DataDirectory::abandon))
                    .compose(open -> setup().meshDiscovers()
                            ? Future.succeededFuture()
                            : MeshNodes.expect(vertx(), mesh().get()))
                    .map(open -> new MemberRegisters.Self(memberId, mesh().name(), directory))
                    .compose(self -> MemberRegisters.open(vertx(), mesh().get(), self, loopback, options()))
                    .onSuccess(opened -> registers = Optional.of(opened))
                    .mapEmpty();
        });
    }

    private void tellHazelcastAddress() {
        Address address = hazelcastAddress();
        mesh().notice(SeedChoice.NOTICE, new Endpoint(address.getHost(), address.getPort()).toString());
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
                CarabinerOptions.Cluster cluster = options().cluster();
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
                .transform(over -> mesh().finishStopping())
                .transform(unneeded -> giveUpVote(current))
                .andThen(released -> quiet.announce(mesh().get()))
                .transform(announced -> closeMesh())
                .transform(closed -> leaveHazelcast())
                .andThen(out -> quiet.close())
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
        super.leave(left::complete);
        return left.future().andThen(out -> ThrottlingThread.stop(this));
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
                    if (started != null && !borrowed) {
                        started.getLifecycleService().terminate();
                    }
                    return "terminated";
                })
                .mapEmpty();
    }

    @Override
    public void registrationListener(RegistrationListener listener) {
        super.registrationListener(routes.forwardingTo(listener));
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
        if (address.equals(GatewayRoutes.ADDRESS)) {
            routes.lookUpGateways().onComplete(promise);
        } else {
            super.getRegistrations(address, promise);
        }
    }

    Future<List<RegistrationInfo>> readRegistrations(String address) {
        Promise<List<RegistrationInfo>> read = Contexts.promise(vertx());
        super.getRegistrations(address, read::complete);
        return read.future();
    }

    @Override
    public void getNodeInfo(String nodeId, Completable<NodeInfo> promise) {
        routes.lookUpNode(nodeId).onComplete(promise);
    }

    Future<NodeInfo> readNodeInfo(String nodeId) {
        Promise<NodeInfo> read = Contexts.promise(vertx());
        super.getNodeInfo(nodeId, read::complete);
        return read.future();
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
        Promise<Void> removed = Contexts.promise(vertx());
        super.removeRegistration(address, consumer, removed::complete);
        // A frozen member can block the removal for a minute, and a shutdown has locks to release.
        removed.future()
                .timeout(UNREGISTER_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .transform(ended -> removed.future().isComplete() ? removed.future() : Future.<Void>succeededFuture())
                .onComplete(promise);
    }

    @Override
    @SuppressWarnings("unchecked") // The registers are one map, with one type of key and value.
    public <K, V> void getAsyncMap(String name, Completable<AsyncMap<K, V>> promise) {
        if (!name.equals(RegisterMap.NAME)) {
            Promise<AsyncMap<K, V>> plain = Promise.promise();
            super.<K, V>getAsyncMap(name, plain::complete);
            plain.future()
                    .map(map -> CheckedMap.of(vertx(), getHazelcastInstance(), map))
                    .onComplete(promise);
            return;
        }
        AsyncMap<String, Buffer> map =
                new RegisterMap(vertx(), registers(), options().locks().shards());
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
        return setup().options();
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
        return setup().mesh();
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
