package dev.carabiner.internal.lock.service;

import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.mesh.Endpoint;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.mesh.MeshBus;
import dev.carabiner.internal.mesh.Peer;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.LoopDelay;
import dev.carabiner.internal.vertx.SystemTicker;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Runs the {@link LockMember} of this member on the coordination context, with the real clocks,
 * timers, connections and registers. So a message from another member reaches it without a change
 * of thread.
 */
public final class LockVerticle extends VerticleBase {
    private static final System.Logger LOG = System.getLogger(LockVerticle.class.getName());

    /** The members of a JVM share their code. */
    private static final AtomicBoolean WARMED_UP = new AtomicBoolean();

    private final String memberId;
    private final SharedRing ring;
    private final LockSettings settings;
    private final IntFunction<Register> registers;
    private final LockObserver observer;
    private final Mesh mesh;
    private final Supplier<Distances> distances;
    private final Supplier<Reach> reach;

    private volatile Optional<LockMember> member = Optional.empty();

    // Owned by the coordination context.
    private boolean stopped;

    public LockVerticle(
            String memberId,
            SharedRing ring,
            LockSettings settings,
            IntFunction<Register> registers,
            LockObserver observer,
            Mesh mesh,
            Supplier<Distances> distances,
            Supplier<Reach> reach) {
        this.distances = distances;
        this.reach = reach;
        this.memberId = memberId;
        this.ring = ring;
        this.settings = settings;
        this.registers = registers;
        this.observer = observer;
        this.mesh = mesh;
    }

    /** Starts the lock service. The member claims nothing before the ring names it. */
    @Override
    @SuppressWarnings("ReferenceEquality")
    public Future<?> start() {
        return CallerPromise.call(vertx, coordination(), () -> {
            MeshBus bus = new MeshBus(
                    mesh, memberId, bytes -> member.filter(here -> !stopped).ifPresent(here -> here.onMessage(bytes)));
            LockPorts ports =
                    new LockPorts(memberId, new SystemTicker(), timers(), bus, registers, distances, reach, observer);
            ring.onChange(this::connect);
            connect(ring.view());
            LockMember started = new LockMember(ports, ring, settings);
            member = Optional.of(started);
            started.start();
            if (!WARMED_UP.getAndSet(true)) {
                coordination()
                        .executeBlocking(OwnerWarmUp::run, false)
                        .onFailure(cause -> LOG.log(System.Logger.Level.DEBUG, "the warm-up has failed", cause));
            }
            if (observer != LockObserver.NONE) {
                RingShifts.follow(memberId, ring, started.shards(), observer);
                LoopDelay.measure(timers(), observer::loopDelay);
            }
            return Future.succeededFuture();
        });
    }

    /** Timers that end with this verticle, although its work runs on another context. */
    private Timers timers() {
        Timers timers = new ContextTimers(coordination());
        return new Timers() {
            @Override
            public Timer after(Duration delay, Runnable task) {
                return timers.after(delay, unlessStopped(task));
            }

            @Override
            public Timer within(Duration delay, Runnable task) {
                return timers.within(delay, unlessStopped(task));
            }

            @Override
            public boolean isCurrent() {
                return timers.isCurrent();
            }
        };
    }

    private Runnable unlessStopped(Runnable task) {
        return () -> {
            if (!stopped) {
                task.run();
            }
        };
    }

    private void connect(RingView view) {
        if (!stopped) {
            mesh.connectTo(view.members().stream()
                    .filter(other -> !other.id().equals(memberId))
                    .flatMap(other ->
                            Endpoint.find(other.address())
                                    .map(address -> new Peer(other.id(), other.name(), address))
                                    .stream())
                    .toList());
        }
    }

    @Override
    public Future<?> stop() {
        return CallerPromise.call(vertx, coordination(), () -> {
            member.ifPresent(LockMember::close);
            stopped = true;
            mesh.connectTo(List.of());
            return Future.succeededFuture();
        });
    }

    /** Returns the context on which all work on locks happens. */
    public Context coordination() {
        return mesh.context();
    }

    /** Returns the member. Available once this verticle is deployed. */
    public LockMember member() {
        return member.orElseThrow();
    }
}
