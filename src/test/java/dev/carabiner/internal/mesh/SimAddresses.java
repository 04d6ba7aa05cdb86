package dev.carabiner.internal.mesh;

import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The addresses of simulated hosts, the names that lead to them, and the processes that listen there. */
public final class SimAddresses {
    public static final int PORT = 5901;

    /** How long a name lookup may be stale. */
    private static final Duration LOOKUP_DELAY = Duration.ofSeconds(8);

    final SimScheduler scheduler;
    final SimNetwork network;

    private final Map<String, Endpoint> addressByHost = new HashMap<>();
    private final Map<String, List<String>> lookups = new HashMap<>();
    /** The addresses that hosts have given up. Nothing responds there. */
    private final List<Endpoint> unassigned = new ArrayList<>();

    /** The last process at each address, which may have ended. */
    private final Map<Endpoint, SimMeshAccess> byAddress = new HashMap<>();

    private final Map<String, SimMeshAccess> byId = new HashMap<>();
    private boolean cutsReject;
    private int lastNumber;

    /** How an address responds to a dial. */
    enum Response {
        ACCEPTED,
        REFUSED,
        SILENT
    }

    public SimAddresses(SimScheduler scheduler, SimNetwork network) {
        this.scheduler = scheduler;
        this.network = network;
    }

    /** Whether a dial across a cut is refused, as by a firewall that rejects. Otherwise it stays silent. */
    public void cutsReject(boolean reject) {
        cutsReject = reject;
    }

    /** Lets a name lead to several hosts, as that of a headless service does. */
    public void alias(String name, List<String> hosts) {
        lookups.put(name, hosts.stream().map(host -> of(host).host()).toList());
    }

    /**
     * Gives another address to a host on which no process runs, as a pod gets one: a new address, or
     * an old one of another host. Name lookups follow later.
     */
    public void move(String host) {
        Endpoint old = of(host);
        Endpoint next = !unassigned.isEmpty() && scheduler.chance(0.3) ? unassigned.remove(0) : newAddress();
        scheduler.note(host + " moves from " + old + " to " + next);
        lookups.putIfAbsent(host, List.of(old.host()));
        unassigned.add(old);
        addressByHost.put(host, next);
        scheduler.world().runAfter(scheduler.between(Duration.ZERO, LOOKUP_DELAY), () -> lookups.remove(host));
    }

    /** Lets the name of each host lead to its present address. */
    public void refreshLookups() {
        lookups.keySet().removeAll(addressByHost.keySet());
    }

    public Endpoint of(String host) {
        return addressByHost.computeIfAbsent(host, first -> newAddress());
    }

    private Endpoint newAddress() {
        return new Endpoint("ip" + ++lastNumber, PORT);
    }

    List<String> resolve(String name) {
        return byAddress.containsKey(new Endpoint(name, PORT))
                ? List.of(name)
                : lookups.getOrDefault(name, List.of(of(name).host()));
    }

    void listen(SimMeshAccess process) {
        if (listenerAt(process.address()).isPresent()) {
            throw new IllegalStateException(process.address() + ": in use (expected: one process on each host)");
        }
        byAddress.put(process.address(), process);
        byId.put(process.id(), process);
    }

    SimMeshAccess process(String id) {
        return Objects.requireNonNull(byId.get(id));
    }

    Optional<SimMeshAccess> listenerAt(Endpoint address) {
        return Optional.ofNullable(byAddress.get(address)).filter(last -> !last.context.isKilled());
    }

    /** The kernel of a paused process accepts too. */
    Response respond(String dialler, Endpoint address) {
        SimMeshAccess last = byAddress.get(address);
        if (unassigned.contains(address)) {
            return Response.SILENT;
        }
        if (last != null && !network.passesBothWays(dialler, last.id())) {
            return cutsReject ? Response.REFUSED : Response.SILENT;
        }
        return listenerAt(address).isPresent() ? Response.ACCEPTED : Response.REFUSED;
    }

    Duration roundTrip(String dialler, Endpoint address) {
        String other = Optional.ofNullable(byAddress.get(address))
                .map(SimMeshAccess::id)
                .orElse("");
        return other.equals(dialler)
                ? Duration.ZERO
                : network.delay(dialler, other).plus(network.delay(other, dialler));
    }
}
