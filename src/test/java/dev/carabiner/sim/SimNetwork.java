package dev.carabiner.sim;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which members reach each other, and what happens to messages on the way. Nodes are named
 * by member id. Messages sent here travel one by one; those on the {@link #mesh} have connections.
 */
public final class SimNetwork {
    private final SimScheduler scheduler;
    private final Map<String, SimContext> nodes = new HashMap<>();
    private final Set<String> minority = new HashSet<>();
    private final Set<Link> cut = new HashSet<>();
    private final Map<Link, Duration> distances = new HashMap<>();
    private double lateness;
    private Duration late = Duration.ZERO;
    private Weather weather = Weather.FAIR;
    private final SimMesh mesh;

    /**
     * What happens to messages.
     *
     * @param loss probability that a message is lost
     * @param doubling probability that a message arrives twice
     * @param least shortest time on the way
     * @param most longest time on the way; messages overtake each other
     */
    public record Weather(double loss, double doubling, Duration least, Duration most) {
        public static final Weather FAIR = new Weather(0, 0, Duration.ofNanos(200_000), Duration.ofMillis(1));
        public static final Weather STORM = new Weather(0.3, 0.1, Duration.ofNanos(200_000), Duration.ofMillis(400));
    }

    public SimNetwork(SimScheduler scheduler) {
        this.scheduler = scheduler;
        this.mesh = new SimMesh(scheduler, this);
    }

    public void weather(Weather next) {
        weather = next;
    }

    /** Adds this round trip to the link between two hosts, for all their processes. */
    public void roundTrip(String host, String otherHost, Duration roundTrip) {
        distances.put(new Link(host, otherHost), roundTrip.dividedBy(2));
        distances.put(new Link(otherHost, host), roundTrip.dividedBy(2));
    }

    private record Link(String from, String to) {}

    /**
     * Makes this part of all messages late, by up to {@code most}, as after an outage or in a queue
     * of the engine.
     */
    public void lateness(double probability, Duration most) {
        lateness = probability;
        late = most;
    }

    /**
     * Drops all messages from one member to the other; those in the opposite direction pass. The
     * engine does not notice.
     */
    public void cutOneWay(String from, String to) {
        scheduler.note("network: no message from " + from + " to " + to);
        cut.add(new Link(from, to));
        mesh.pathsChanged();
    }

    /** The connections between members; they follow the same cuts. */
    public SimMesh mesh() {
        return mesh;
    }

    @Nullable
    SimContext node(String id) {
        return nodes.get(id);
    }

    void add(String id, SimContext context) {
        nodes.put(id, context);
    }

    /**
     * Cuts these members off from all others. Messages still pass within each of the two groups.
     */
    public void cutOff(Set<String> ids) {
        scheduler.note("network: cut off " + new TreeSet<>(ids));
        minority.clear();
        minority.addAll(ids);
        mesh.pathsChanged();
    }

    public void heal() {
        scheduler.note("network: healed");
        minority.clear();
        cut.clear();
        mesh.pathsChanged();
    }

    /** Whether messages pass between two nodes that are both alive and running. */
    public boolean connects(String from, String to) {
        return minority.contains(from) == minority.contains(to);
    }

    /** Whether this node is on the side of the partition that has the registers. */
    public boolean hasQuorum(String id) {
        return !minority.contains(id);
    }

    Duration delay() {
        return scheduler.between(weather.least(), weather.most());
    }

    /** Draws the time that one message takes. */
    public Duration delay(String from, String to) {
        return distances.isEmpty()
                ? delay()
                : delay().plus(distances.getOrDefault(new Link(SimGroup.host(from), SimGroup.host(to)), Duration.ZERO));
    }

    /** Sends a message: runs {@code arrival} at the receiver once, twice, or never. */
    void send(String from, String to, Runnable arrival) {
        SimContext receiver = nodes.get(to);
        boolean lost = scheduler.chance(weather.loss());
        boolean doubled = scheduler.chance(weather.doubling());
        if (receiver == null || lost || !passes(from, to)) {
            return;
        }
        arrive(from, to, receiver, arrival);
        if (doubled) {
            arrive(from, to, receiver, arrival);
        }
    }

    private void arrive(String from, String to, SimContext receiver, Runnable arrival) {
        Duration delay = scheduler.chance(lateness) ? scheduler.between(Duration.ZERO, late) : delay(from, to);
        receiver.runAfter(delay, () -> {
            if (passes(from, to)) {
                arrival.run();
            }
        });
    }

    public boolean passesBothWays(String one, String other) {
        return passes(one, other) && passes(other, one);
    }

    boolean passes(String from, String to) {
        return connects(from, to) && !cut.contains(new Link(from, to));
    }
}
