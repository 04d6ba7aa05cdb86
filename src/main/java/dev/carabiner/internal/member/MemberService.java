package dev.carabiner.internal.member;

import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.access.Subject;
import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.consensus.host.VertxRegisters;
import dev.carabiner.internal.entities.EntityObserver;
import dev.carabiner.internal.entities.messaging.EntityRequests;
import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.lease.OwnContext;
import dev.carabiner.internal.keyed.KeyedMessaging;
import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.service.LockVerticle;
import dev.carabiner.internal.lock.shareddata.QueueingLockProvider;
import dev.carabiner.internal.lock.shareddata.SharedDataLocks;
import dev.carabiner.internal.membership.MembershipVerticle;
import dev.carabiner.internal.mesh.MeshBulkBus;
import dev.carabiner.internal.operations.CoordinatorLink;
import dev.carabiner.internal.operations.IdentifiedOperations;
import dev.carabiner.internal.operations.JoiningOperations;
import dev.carabiner.internal.operations.MemberDrain;
import dev.carabiner.internal.operations.MemberOperations;
import dev.carabiner.internal.operations.Operations;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.ports.StopReason;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.FilesInUse;
import dev.carabiner.internal.vertx.SystemTicker;
import dev.carabiner.internal.vertx.VertxTimers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A member's services on a Vert.x that {@code CarabinerClusterManager} has clustered: membership,
 * ring and locks, and the operations on them for the gateways. May be used from any context.
 */
public final class MemberService {

    private static final Logger LOG = System.getLogger(MemberService.class.getName());

    private final Vertx vertx;
    private final ClusterMember cluster;
    private final ParsedOptions options;
    private final MemberSettings settings;
    private final LockObserver observer;
    private final EntityObserver entityObserver;
    private final ShutdownSequence shutdown;
    private final long startedMillis = System.currentTimeMillis();
    private final JoinProgress progress;
    private final VoterOperations voters;
    private final FileReports files;
    private final JoiningOperations operations;

    private final AtomicBoolean leaving = new AtomicBoolean();
    private final Promise<Void> served = Promise.promise();
    private final Promise<SharedDataLocks> sharedDataLocks = Promise.promise();

    private volatile Optional<Joined> joined = Optional.empty();
    private volatile Optional<KeyedMessaging> keyed = Optional.empty();
    private volatile Optional<CoordinatorLink> link = Optional.empty();
    private volatile Runnable drained = () -> {};
    private volatile Supplier<Future<Void>> beforeLeaving = Future::succeededFuture;

    private MemberService(Vertx vertx, ClusterMember cluster, LockObserver observer, EntityObserver entityObserver) {
        this.vertx = vertx;
        this.cluster = cluster;
        this.observer = observer;
        this.entityObserver = entityObserver;
        this.options = cluster.options();
        this.settings = new MemberSettings(options);
        this.progress = new JoinProgress(vertx, cluster);
        this.files = new FileReports(cluster, new FilesInUse(vertx));
        this.voters = new VoterOperations(
                cluster, this::view, () -> joined.orElseThrow().health(), files, startedMillis / 1000);
        this.operations = new JoiningOperations(this::progress, voters);
        Contexts.onClose(vertx, closing -> {
            beginToStop();
            closing.succeed();
        });
        this.shutdown = new ShutdownSequence(vertx, this::leave);
    }

    /** The parts of a member that has joined. */
    private record Joined(
            MembershipVerticle membership,
            LockVerticle locks,
            SharedDataLocks sharedDataLocks,
            MemberDrain drain,
            MemberLeave leave,
            MemberHealth health) {}

    /**
     * Creates the services of this Vert.x. Nothing starts before {@link #join}, and {@code getLock}
     * waits for that. Call this once, before the application asks for its first lock, or there
     * would be two services.
     *
     * @param observer is notified of the work of the lock service
     * @throws IllegalArgumentException if Vert.x is not clustered, or not by Carabiner's
     *     cluster manager
     */
    public static MemberService of(Vertx vertx, LockObserver observer, EntityObserver entityObserver) {
        MemberService service = new MemberService(vertx, ClusterMember.of(vertx), observer, entityObserver);
        service.cluster.lockProvider(new QueueingLockProvider(
                service.vertx, service::sharedDataLocks, service::stateOfLocks, service::depart));
        return service;
    }

    /** Creates the services of a member that serves only {@code getLock}. */
    static MemberService withoutGateways(Vertx vertx) {
        return new MemberService(vertx, ClusterMember.of(vertx), LockObserver.NONE, EntityObserver.NONE);
    }

    /**
     * Returns the operations that this member offers. Before it has joined, it responds as
     * {@link JoiningOperations} says.
     */
    public Operations operations() {
        return operations;
    }

    /**
     * Returns the messaging to the owners of keys.
     *
     * @throws IllegalStateException before the member has joined
     */
    public KeyedMessaging keyed() {
        return keyed.orElseThrow(() -> new IllegalStateException(
                "keyed: the member has not joined (expected: a call after it has joined the ring)"));
    }

    /**
     * Creates the locks of the application in this process. Call this once, before {@link #join}.
     *
     * @param calls is notified of each call
     */
    public HolderLocks locks(CoordinatorLink.Observer calls) {
        link = Optional.of(link(settings.bounds(), Optional.of(new CoordinatorLink.Observer() {
            @Override
            public <T> Future<T> observe(RequestId request, String op, Supplier<Future<T>> work) {
                return calls.observe(request, op, work)
                        .recover(failure -> Future.failedFuture(voters.explain(failure)));
            }
        })));
        HolderLocks locks = new HolderLocks(holderContext(), link.get(), name());
        Contexts.onClose(vertx, closing -> {
            locks.onVertxClosing();
            closing.succeed();
        });
        return locks;
    }

    private CoordinatorLink link(LockBounds bounds, Optional<CoordinatorLink.Observer> calls) {
        Caller caller = Caller.inside(options.auth(), Subject.ofMember(name()), "this process");
        return new CoordinatorLink(caller.principal(), bounds, this::progress, calls);
    }

    private OwnContext holderContext() {
        Context coordination = cluster.mesh().context();
        return new OwnContext(vertx, coordination, coordination);
    }

    /** Returns the stable name of this member. */
    public String name() {
        return cluster.memberName();
    }

    /** Returns the host and port at which other members reach this one. */
    public String clusterAddress() {
        return cluster.clusterAddress();
    }

    /**
     * Returns the members in the ring register, as far as this one knows, in order of name. Empty
     * before this member has joined.
     */
    public List<Member> members() {
        return view().map(RingView::members).orElse(List.of());
    }

    /** Returns what this member can reach; nothing before it has joined. */
    public Reach reach() {
        return joined.map(here ->
                        new Reach(cluster.registers().ids(), here.health().hasQuorum()))
                .orElse(Reach.NONE);
    }

    private Optional<RingView> view() {
        return joined.map(here -> here.membership().ring().view());
    }

    /**
     * Returns the ring as this member sees it.
     *
     * @throws IllegalStateException before the member has joined
     */
    public MemberRing ring() {
        return joined.map(here -> new MemberRing(here.membership()))
                .orElseThrow(() -> new IllegalStateException(
                        "ring: the member has not joined (expected: a call after it has joined the ring)"));
    }

    /** Tells people what this member is waiting for. */
    public String progress() {
        return progress.text();
    }

    /** Tells people why {@code getLock} gets no response. */
    String stateOfLocks() {
        return joined.isPresent() ? cluster.raftStatus().explanation() : progress();
    }

    /**
     * Returns a future that completes with the reason if the member can no longer go on. It never
     * completes on an orderly leave.
     */
    public Future<StopReason> stopped() {
        return cluster.stopped();
    }

    /**
     * Joins the cluster: waits for the registers to respond, for as long as that takes, and
     * enters the ring. Fails if the member's name is taken, or if the cluster draws its ring in
     * another way.
     *
     * @param http the base URL of this member's HTTP gateway, so that others can find it
     */
    public Future<Void> join(Optional<String> http) {
        Future<Void> ready = cluster.registersReady();
        shutdown.joinBegins();
        long follower = progress.follow();
        return shutdown.unlessLeaving(ready)
                .compose(response -> shutdown.unlessLeaving(cluster.registers().followClusterId()))
                .compose(read -> shutdown.unlessLeaving(cluster.openRegisters()))
                .compose(registers -> deploy(registers, http))
                .andThen(outcome -> vertx.cancelTimer(follower))
                .transform(outcome -> shutdown.joinEnded(outcome.succeeded())
                        .transform(cleared -> outcome.succeeded()
                                ? Future.<Void>succeededFuture()
                                : Future.failedFuture(outcome.cause())));
    }

    private Future<Void> deploy(VertxRegisters registers, Optional<String> http) {
        settings.heapWarning(Runtime.getRuntime().maxMemory()).ifPresent(warning -> LOG.log(Level.WARNING, warning));
        progress.say("joining the ring");
        String memberId = cluster.memberId();
        MembershipVerticle membership = new MembershipVerticle(
                self(memberId, http),
                settings.membership(),
                registers.ring(),
                new SystemTicker(),
                new VertxTimers(vertx),
                cluster.registers());
        return shutdown.deploy(membership).compose(membershipHere -> {
            SharedRing ring = membership.ring();
            LockVerticle locks = new LockVerticle(
                    memberId,
                    ring,
                    settings.locks(),
                    registers::shard,
                    observer,
                    cluster.mesh(),
                    cluster.registers()::distances,
                    this::reach);
            return shutdown.deploy(locks).compose(locksHere -> {
                MemberDrain drain = new MemberDrain(vertx, ring, memberId, cluster::raftStatus, this::drainSelf);
                MemberLeave leave =
                        new MemberLeave(vertx, cluster, membership, locks, List.of(locksHere, membershipHere));
                ring.onChange(leave::ringChanged);
                CoordinatorLink direct = link(SharedDataLocks.BOUNDS, Optional.empty());
                direct.joined(locks.member(), ring);
                SharedDataLocks shared = new SharedDataLocks(holderContext(), direct, name());
                Joined here = new Joined(
                        membership,
                        locks,
                        shared,
                        drain,
                        leave,
                        new MemberHealth(memberId, cluster::raftStatus, ring, new SystemTicker()));
                // Before this member stands in the ring, since others send to it from then on.
                KeyedMessaging messaging = new KeyedMessaging(
                        vertx, memberId, ring, new MeshBulkBus(cluster.mesh()), entityObserver, locks.coordination());
                Context listenerContext = Contexts.create(vertx);
                Runnable forget = cluster.registers()
                        .onChange(() -> listenerContext.runOnContext(now -> membership.membersChanged()));
                return membership.join().andThen(outcome -> {
                    if (outcome.succeeded()) {
                        begin(here, ring, messaging);
                    } else {
                        forget.run();
                        var _ = drain.close();
                    }
                });
            });
        });
    }

    private void begin(Joined here, SharedRing ring, KeyedMessaging messaging) {
        LockVerticle locks = here.locks();
        keyed = Optional.of(messaging);
        LockEventsOnBus events = new LockEventsOnBus(vertx, locks.member().watches(), ClusterMember.LOCK_EVENTS);
        cluster.onLockEventConsumers(locks.coordination(), events::listenedTo);
        // Not on the coordination context: if that hangs, the checks have to find out.
        here.health().follow(new ContextTimers(Contexts.create(vertx)), left()::isComplete);
        locks.coordination()
                .runOnContext(now -> files.start(
                        locks.member().diagnosis().surveys(),
                        ring,
                        locks.member().timers()));
        joined = Optional.of(here);
        link.ifPresent(application -> application.joined(locks.member(), ring));
        Operations offered = new MemberOperations(
                vertx,
                locks.coordination(),
                locks.member(),
                ring,
                settings.bounds(),
                voters,
                here.drain(),
                messaging.hotKeys(),
                new EntityRequests(vertx, messaging),
                cluster.registers());
        operations.joined(new IdentifiedOperations(offered, cluster.registers().clusterId(), voters::isQuorumLost));
        sharedDataLocks.complete(here.sharedDataLocks());
    }

    /** Fails the keyed messages that still wait here, because this member leaves. */
    public void endKeyed() {
        keyed.ifPresent(KeyedMessaging::left);
    }

    /** Returns the locks behind {@code getLock}, once this member has joined. */
    Future<SharedDataLocks> sharedDataLocks() {
        return sharedDataLocks.future();
    }

    private Member self(String memberId, Optional<String> http) {
        return new Member(
                name(),
                memberId,
                MemberState.JOINING,
                options.zone(),
                options.weight(),
                cluster.clusterAddress(),
                http,
                startedMillis / 1000,
                0,
                Format.NEWEST,
                version(),
                options.cluster().vote(),
                options.takesKeys());
    }

    /** Returns the version of the program, as its jar states it. */
    public static String version() {
        return Optional.ofNullable(MemberService.class.getPackage().getImplementationVersion())
                .orElse("development");
    }

    /** The reasons why this member is not ready for clients, for people; empty if it is ready. */
    public List<String> reasonsNotReady() {
        return joined.filter(here -> !leaving.get())
                .map(here -> here.health().reasonsNotReady())
                .orElseGet(() -> List.of(progress()));
    }

    /**
     * Returns the statistics of this member. Responds within about 2 s, on the caller's context, and
     * never fails.
     */
    public Future<MemberStats> stats() {
        return joined.map(here -> new StatsReader(vertx, cluster, files)
                        .take(
                                here.locks().coordination(),
                                here.locks().member(),
                                here.membership().ring().view()))
                .orElseGet(() -> Future.succeededFuture(new StatsReader(vertx, cluster, files).early()));
    }

    /**
     * Sets the action that makes this member leave when an operator drains it. Call this once,
     * before {@link #join}.
     */
    public void whenDrained(Runnable action) {
        drained = action;
    }

    /**
     * Sets what to do before this member leaves, for whatever reason, once the application's
     * verticles have stopped: give back what the application holds, and answer the callers that
     * wait. Call this once, before {@link #join}.
     *
     * @param action ends by itself, within seconds
     */
    public void whenLeaving(Supplier<Future<Void>> action) {
        beforeLeaving = action;
    }

    private Future<Void> drainSelf() {
        cluster.registers().giveUpSeat();
        Future<Void> over = handOver();
        drained.run();
        return over;
    }

    /**
     * Marks this member as leaving, so that it owns no keys, and hands over all its shards. The last
     * active member keeps them for its own holders. Later calls get the result of the first.
     *
     * @return completes when other members serve the shards; fails with {@code unavailable} after
     *     16 s at most, or at once without a quorum
     */
    public Future<Void> handOver() {
        if (leaving.compareAndSet(false, true)) {
            progress.say("leaving");
            cluster.beginLeaving();
            joined.map(here -> here.leave().handOver())
                    .orElseGet(Future::succeededFuture)
                    .onFailure(reason -> LOG.log(Level.WARNING, "graceful handover failed: {0}", reason.getMessage()))
                    .onComplete(served);
        }
        return served.future();
    }

    /**
     * Carries out all of leaving: {@link #handOver}, unless that was done before, and then out of
     * the register. While Vert.x closes, this waits until the application's verticles have stopped:
     * until then they may hold locks, and ask for more. Vert.x starts it when it closes, so no
     * other code needs to. Later calls join the first one.
     *
     * @return done when this member is out; takes 40 s at most once the application's verticles
     *     have stopped, of which waiting for its work may take 17 s; never fails
     */
    Future<Void> depart() {
        return shutdown.depart();
    }

    /** Completes when Vert.x has left the cluster, which is the last thing that it does as it closes. */
    public Future<Void> left() {
        return cluster.left();
    }

    /** Tells the other members that this one shuts down, and may still have holders. */
    public void beginToStop() {
        cluster.beginToStop();
    }

    private Future<Void> leave() {
        return beforeLeaving.get().transform(said -> leaveCluster());
    }

    private Future<Void> leaveCluster() {
        Optional<Joined> here = joined;
        if (here.isEmpty()) {
            sharedDataLocks.tryFail(LockFailures.unavailable("this member is leaving"));
            return Future.succeededFuture();
        }
        // Give the locks back while this member still serves its shards: then they are free
        // in a moment.
        return here.get()
                .sharedDataLocks()
                .close()
                .transform(free -> handOver())
                .transform(over -> here.get().drain().close())
                .transform(deaf -> here.get().leave().finish());
    }
}
