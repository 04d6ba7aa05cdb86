package dev.carabiner.internal.mesh;

import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.sim.SimBus;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimMesh;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The mesh of one simulated process. The real {@link Seeds} search for members, each {@link SimDial}
 * finds what is at its address, and the {@link SimMesh} carries the frames.
 */
public final class SimMeshAccess implements MeshAccess {
    final SimContext context;
    final Set<SimDial> handshakes = new HashSet<>();

    private final SimAddresses addresses;
    private final SimMesh wires;
    private final Endpoint address;
    private final Duration heartbeat;
    private final Seeds seeds;
    private final Heartbeats heartbeats;
    private final RefusedMembers refused;
    private final PendingMessages pending = new PendingMessages();
    private final Map<String, SimMeshAccess> peers = new LinkedHashMap<>();
    private final Map<String, Pulse> pulses = new LinkedHashMap<>();
    private final Map<String, Hello> hellos = new HashMap<>();
    private final Map<Traffic, BiConsumer<String, Buffer>> receivers = new EnumMap<>(Traffic.class);
    private final List<Consumer<String>> closeListeners = new ArrayList<>();
    private SimBus.Tap tap = (from, to, message) -> () -> {};
    private Hello hello;
    private Duration timeout;

    /** Listens on the host that has the member's name, and begins to dial {@code cluster.join}. */
    public SimMeshAccess(SimAddresses addresses, SimContext context, Hello hello, ParsedOptions options) {
        SimScheduler scheduler = addresses.scheduler;
        this.addresses = addresses;
        this.wires = addresses.network.mesh();
        this.context = context;
        this.address = addresses.of(hello.name());
        this.hello = hello.withNotice(Mesh.ADDRESS, address.toString());
        this.heartbeat = options.detection().heartbeat();
        this.timeout = options.detection().timeout();
        this.heartbeats = new Heartbeats(heartbeat, timeout, context.nanoTime());
        this.refused = new RefusedMembers(context);
        this.seeds = new Seeds(
                seedsOf(options.cluster()),
                name -> Future.succeededFuture(addresses.resolve(name)),
                this::incarnationAt,
                other -> other.equals(id()) || peers.containsKey(other),
                new Random(scheduler.random().nextLong()),
                context.nanoTime());
        addresses.listen(this);
        wires.onOpened(id(), this::opened);
        wires.onClosed(id(), this::closed);
        context.run(this::tick);
    }

    /** On loopback, the first host stands for the ports that a member without a list guesses. */
    private static List<MeshSettings.Seed> seedsOf(ParsedOptions.Cluster cluster) {
        if (cluster.join().isEmpty() && cluster.isLoopback()) {
            return List.of(new MeshSettings.Seed(new Endpoint("n0", SimAddresses.PORT), true));
        }
        return cluster.join().stream()
                .map(join -> new MeshSettings.Seed(new Endpoint(join.host(), SimAddresses.PORT), false))
                .toList();
    }

    String id() {
        return hello.incarnation();
    }

    Hello hello() {
        return hello;
    }

    /** Shows each message of this process to {@code reader}. */
    public void tap(SimBus.Tap reader) {
        tap = reader;
    }

    /** See {@link Mesh#timeout}. */
    public Duration timeout() {
        return timeout;
    }

    private void tick() {
        var _ = context.within(heartbeat, this::tick);
        long now = context.nanoTime();
        heartbeats.beat(wires.usesHeartbeats() ? List.copyOf(pulses.values()) : List.of(), now);
        long longestNanos = heartbeats.timeoutNanos();
        for (SimMeshAccess peer : peers.values()) {
            longestNanos = Math.max(longestNanos, peer.heartbeats.timeoutNanos());
        }
        timeout = Duration.ofNanos(longestNanos);
        pending.dropOlderThan(heartbeats.timeoutNanos(), now).forEach(this::closed);
        seeds.tick(now);
    }

    /** Judges the first hello of a peer, and returns whether the handshake may go on. */
    boolean admit(Hello other) {
        boolean compatible = hello.refusal(other).isEmpty();
        if (!compatible && hello.cluster().equals(other.cluster())) {
            refused.add(other);
        }
        return compatible;
    }

    private void opened(String id) {
        SimMeshAccess peer = addresses.process(id);
        Optional<SimMeshAccess> sameName = peers.values().stream()
                .filter(other -> other != peer && other.hello.name().equals(peer.hello.name()))
                .findFirst();
        // Of two processes with one name, the mesh keeps the one that shows signs of life.
        sameName.ifPresent(other -> wires.close(id(), other.context.isKilled() ? other.id() : id));
        if (wires.isConnected(id(), id)) {
            peers.put(id, peer);
            pulses.put(id, new Pulse(peer));
            sendHello(peer);
            pending.take(id).forEach(waiting -> transmit(peer, waiting.traffic(), waiting.message()));
        }
    }

    private void closed(String id) {
        hellos.remove(id);
        if (!wires.isConnected(id(), id)) {
            peers.remove(id);
            pulses.remove(id);
        }
        closeListeners.forEach(listener -> listener.accept(id));
    }

    private void sendHello(SimMeshAccess peer) {
        Hello sent = hello;
        wires.send(id(), peer.id(), () -> peer.hellos.put(id(), sent));
    }

    private void transmit(SimMeshAccess peer, Traffic traffic, Buffer message) {
        Runnable arrived = tap.sent(id(), peer.id(), message);
        wires.send(id(), peer.id(), () -> {
            // The consensus listens only once its journal is open.
            BiConsumer<String, Buffer> receiver = peer.receivers.get(traffic);
            if (receiver != null) {
                arrived.run();
                receiver.accept(id(), message);
            }
        });
    }

    @Override
    public Endpoint address() {
        return address;
    }

    @Override
    public void setNotice(String notice, String text) {
        hello = hello.withNotice(notice, text);
        peers.values().forEach(this::sendHello);
    }

    @Override
    public Set<String> connected() {
        return Collections.unmodifiableSet(peers.keySet());
    }

    @Override
    public boolean isConnected(String memberId) {
        return peers.containsKey(memberId);
    }

    @Override
    public Optional<Hello> helloOf(String memberId) {
        return Optional.ofNullable(hellos.get(memberId));
    }

    @Override
    public Optional<String> addressOf(String memberId) {
        return helloOf(memberId).map(known -> known.notices().get(Mesh.ADDRESS));
    }

    @Override
    public boolean send(String memberId, Traffic traffic, Buffer message) {
        SimMeshAccess peer = peers.get(memberId);
        if (peer == null) {
            return pending.add(memberId, traffic, message, context.nanoTime());
        }
        transmit(peer, traffic, message);
        return true;
    }

    @Override
    public void onMessage(Traffic traffic, BiConsumer<String, Buffer> receiver) {
        receivers.put(traffic, receiver);
    }

    @Override
    public void onClosed(Consumer<String> listener) {
        closeListeners.add(listener);
    }

    @Override
    public Future<String> incarnationAt(Endpoint endpoint) {
        return SimDial.begin(addresses, this, endpoint);
    }

    @Override
    public boolean hasSearched() {
        return seeds.hasSearched(handshakes.size(), context.nanoTime());
    }

    @Override
    public List<Set<String>> membersAtSeeds() {
        return seeds.membersAtSeeds();
    }

    @Override
    public boolean isListed(String memberId) {
        return seeds.isListed(memberId);
    }

    @Override
    public List<DiscoveredMember> discoveredMembers() {
        return Stream.concat(peers.values().stream().map(SimMeshAccess::hello), refused.recent().stream())
                .map(DiscoveredMember::of)
                .toList();
    }

    @Override
    public Optional<String> unknownPeer() {
        return seeds.unknownPeer();
    }

    /** The heartbeats of one connection. */
    private final class Pulse implements Heartbeats.Monitored {
        private final SimMeshAccess peer;
        private long framesAtBeat;
        private long silentNanos;
        private long peerStallNanos;

        Pulse(SimMeshAccess peer) {
            this.peer = peer;
        }

        @Override
        public long beat(long passedNanos, long stallNanos) {
            long frames = wires.framesRead(id(), peer.id());
            silentNanos = frames == framesAtBeat ? silentNanos + passedNanos : 0;
            framesAtBeat = frames;
            wires.send(
                    id(), peer.id(), () -> Objects.requireNonNull(peer.pulses.get(id())).peerStallNanos = stallNanos);
            return silentNanos;
        }

        @Override
        public long peerStallNanos() {
            return peerStallNanos;
        }

        @Override
        public void close(String reason) {
            wires.close(id(), peer.id());
        }
    }
}
