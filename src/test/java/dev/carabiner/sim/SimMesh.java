package dev.carabiner.sim;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects members with each other. Frames arrive in order, for as long as their connection lasts.
 * When it ends, the last frames are lost, and each of the two members notices at its own time. A
 * new connection is made after a handshake, or when there is something to send. It replaces an old
 * one whose end the other member has not noticed; that one then delivers nothing more.
 */
public final class SimMesh {
    /** A member gives up a connection on which it has heard nothing for a time between these. */
    private static final Duration LEAST_DETECTION = Duration.ofMillis(500);

    private static final Duration MOST_DETECTION = Duration.ofMillis(1_500);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final long MOST_PAUSE_MILLIS = 1_000;

    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final Map<String, Consumer<String>> listeners = new HashMap<>();
    private final Map<String, Consumer<String>> openListeners = new HashMap<>();
    private final Map<String, Map<String, End>> ends = new LinkedHashMap<>();
    private double closing;
    private double lateHellos;
    private double silentDeaths = 0.2;
    private int queue = 1_000;
    private boolean heartbeats;

    /** What one member has of its connection to another. */
    private static final class End {
        final String self;
        final String peer;
        final Deque<Runnable> waiting = new ArrayDeque<>();
        Duration pause = Duration.ZERO;
        long framesRead;

        @Nullable
        SimConnection current;

        /** The connection that this member is trying to make. */
        @Nullable
        SimConnection attempt;

        /** Whether that attempt has begun, and does not only wait for its time. */
        boolean dialling;

        End(String self, String peer) {
            this.self = self;
            this.peer = peer;
        }
    }

    SimMesh(SimScheduler scheduler, SimNetwork network) {
        this.scheduler = scheduler;
        this.network = network;
    }

    /**
     * Ends a connection after this part of all frames, and limits how many frames may be on their
     * way, or wait, in one direction.
     */
    public void faults(double closingProbability, int queueLimit) {
        closing = closingProbability;
        queue = queueLimit;
    }

    /**
     * Calls {@code listener} on the member's context with each member whose connection has ended.
     */
    public void onClosed(String id, Consumer<String> listener) {
        listeners.merge(id, listener, Consumer::andThen);
    }

    /** Calls {@code listener} on the member's context for each new connection, before any frame is sent on it. */
    public void onOpened(String id, Consumer<String> listener) {
        openListeners.put(id, listener);
    }

    /** Delays the first frame after this part of all handshakes, for less than it takes to detect a silence. */
    public void lateHellos(double probability) {
        lateHellos = probability;
    }

    /** Whether a member has a connection to another, as far as it knows. */
    public boolean isConnected(String id, String peer) {
        return end(id, peer).current != null;
    }

    /**
     * Ends a handshake. The connection opens at the dialler now, unless it has one, and at the other
     * member when the last frame of the handshake arrives. {@code arrival} runs there then.
     */
    public void open(String from, String to, Runnable arrival) {
        End dialler = end(from, to);
        End listener = opposite(dialler);
        Duration delay = delay(dialler);
        if (dialler.current != null) {
            later(listener, delay, arrival);
            return;
        }
        SimConnection connection = new SimConnection(from);
        long openNanos = scheduler.nowNanos() + nanos(delay);
        connection.from(from).lastArrivalNanos = openNanos + helloDelayNanos();
        connection.from(to).lastArrivalNanos = openNanos + helloDelayNanos();
        later(listener, delay, () -> {
            arrival.run();
            // Of two connections that cross, both members keep that of the first by name.
            boolean crossed = listener.current != null && listener.current.dialler.equals(to) && to.compareTo(from) < 0;
            if (crossed || connection.hasEnded() || !isOpen(listener)) {
                breakUp(connection, listener);
            } else {
                use(listener, connection);
            }
        });
        use(dialler, connection);
    }

    private long helloDelayNanos() {
        return scheduler.chance(lateHellos) ? nanos(scheduler.between(Duration.ZERO, LEAST_DETECTION)) : 0;
    }

    /** Has a member close its connection to another. Call this on its context. */
    public void close(String id, String peer) {
        End end = end(id, peer);
        if (end.current != null) {
            breakUp(end.current, end);
            notice(end);
        }
    }

    /** Lets each death close its sockets, as {@code kill -9} does. */
    public void killOnlyProcesses() {
        silentDeaths = 0;
    }

    /** Lets members detect a silence by their heartbeats, and not after a random time. That costs many events. */
    public void useHeartbeats() {
        heartbeats = true;
    }

    public boolean usesHeartbeats() {
        return heartbeats;
    }

    /** How many frames a member has read from another. */
    public long framesRead(String id, String peer) {
        return end(id, peer).framesRead;
    }

    /** Sends a frame: runs {@code arrival} at the receiver, unless it is lost. */
    public void send(String from, String to, Runnable arrival) {
        if (from.equals(to)) {
            context(to).run(arrival);
            return;
        }
        End end = end(from, to);
        if (end.current != null) {
            transmit(end, end.current, arrival);
        } else if (end.waiting.size() < queue) {
            end.waiting.add(arrival);
            connect(end);
        }
    }

    private void transmit(End sender, SimConnection connection, Runnable arrival) {
        SimConnection.Stream stream = connection.from(sender.self);
        if (connection.hasEnded() || stream.flying >= queue) {
            return;
        }
        stream.flying++;
        long at = Math.max(stream.lastArrivalNanos + 1, scheduler.nowNanos() + nanos(delay(sender)));
        stream.lastArrivalNanos = at;
        End receiver = opposite(sender);
        later(receiver, Duration.ofNanos(at - scheduler.nowNanos()), () -> {
            stream.flying--;
            if (receiver.current == connection && !stream.isLost(at)) {
                stream.deliver(at, () -> {
                    if (receiver.current == connection) {
                        receiver.framesRead++;
                        arrival.run();
                    }
                });
            }
        });
        if (scheduler.chance(closing)) {
            reset(sender.self, sender.peer);
        }
    }

    private void connect(End end) {
        if (end.attempt == null) {
            SimConnection attempt = new SimConnection(end.self);
            end.attempt = attempt;
            Duration pause = scheduler.between(end.pause.dividedBy(2), end.pause);
            later(end, pause, () -> dial(end, attempt));
        }
    }

    private void dial(End end, SimConnection attempt) {
        if (end.attempt != attempt) {
            return; // The other member was faster.
        }
        end.dialling = true;
        SimContext peer = network.node(end.peer);
        if (peer == null || peer.isKilled()) {
            later(end, delay(end), () -> fail(end, attempt));
            return;
        }
        later(end, CONNECT_TIMEOUT, () -> fail(end, attempt));
        if (isOpen(end)) {
            later(opposite(end), delay(end), () -> accept(end, attempt));
        }
    }

    private void fail(End end, SimConnection attempt) {
        if (end.attempt == attempt) {
            end.attempt = null;
            end.dialling = false;
            breakUp(attempt, end);
            end.pause = Duration.ofMillis(Math.min(MOST_PAUSE_MILLIS, Math.max(20, 2 * end.pause.toMillis())));
            end.waiting.clear();
            tell(end);
        }
    }

    /** Accepts a connection at the member that was dialled. */
    private void accept(End dialler, SimConnection connection) {
        End own = opposite(dialler);
        boolean crossed = own.dialling && own.self.compareTo(dialler.self) < 0;
        if (dialler.attempt != connection || crossed) {
            return; // Of two members that dial each other, the first by name goes on.
        }
        // The dialler hears of the connection first, and then gets the frames on it.
        Duration delay = delay(own);
        connection.from(own.self).lastArrivalNanos = scheduler.nowNanos() + nanos(delay);
        use(own, connection);
        later(dialler, delay, () -> {
            if (dialler.attempt == connection && isOpen(dialler) && !connection.hasEnded()) {
                use(dialler, connection);
            }
        });
    }

    private void use(End end, SimConnection connection) {
        boolean replaces = end.current != null;
        if (end.current != null) {
            breakUp(end.current, end);
        }
        end.current = connection;
        end.attempt = null;
        end.dialling = false;
        end.pause = Duration.ZERO;
        if (replaces) {
            tell(end);
        }
        Consumer<String> listener = openListeners.get(end.self);
        if (listener != null) {
            // The other member may have failed during the handshake.
            SimContext peer = context(end.peer);
            giveUpIf(() -> peer.isKilled() || peer.pausedFor().compareTo(LEAST_DETECTION) >= 0, end);
            followPath(end);
            listener.accept(end.peer);
        }
        List<Runnable> waiting = new ArrayList<>(end.waiting);
        end.waiting.clear();
        waiting.forEach(frame -> send(end.self, end.peer, frame));
    }

    /** Ends the connection between two members; both notice it at once. */
    public void reset(String one, String other) {
        End end = end(one, other);
        if (end.current != null) {
            breakUp(end.current, end);
            later(end, delay(end), () -> notice(end));
        }
    }

    /** Ends the connection between two members; the other one notices only by the silence. */
    public void resetHalf(String one, String other) {
        End end = end(one, other);
        SimConnection current = end.current;
        if (current != null) {
            lose(current, end);
            later(end, Duration.ZERO, () -> notice(end));
            End late = end(other, one);
            later(late, detection(), () -> notice(late));
        }
    }

    /** Has one member replace its connection to another, though nothing is wrong with it. */
    public void replace(String one, String other) {
        connect(end(one, other));
    }

    /**
     * Ends a connection, and lets the other member know as soon as the path between them allows.
     */
    private void breakUp(SimConnection connection, End end) {
        lose(connection, end);
        End other = opposite(end);
        Duration delay = isOpen(end) ? delay(end) : detection();
        later(other, delay, () -> notice(other));
    }

    /** Loses any number of the last frames of both directions. */
    private void lose(SimConnection connection, End end) {
        for (String sender : List.of(end.self, end.peer)) {
            Duration kept = scheduler.chance(0.5) ? Duration.ZERO : delay(end);
            connection.end(sender, scheduler.nowNanos() + nanos(kept));
        }
    }

    /** Has a member notice that its current connection has ended, if it has. */
    private void notice(End end) {
        if (end.current != null && end.current.hasEnded()) {
            end.current = null;
            tell(end);
        }
    }

    private void tell(End end) {
        scheduler.detail(() -> end.self + " lost its connection to " + end.peer);
        listeners.getOrDefault(end.self, noListener -> {}).accept(end.peer);
    }

    /** Blocks and opens connections after paths between members have changed. */
    void pathsChanged() {
        all().forEach(this::followPath);
    }

    private void followPath(End end) {
        SimConnection current = end.current;
        if (current == null) {
            return;
        }
        SimConnection.Stream incoming = current.from(end.peer);
        boolean passes = network.passes(end.peer, end.self);
        if (!passes && !incoming.isBlocked()) {
            incoming.block(scheduler.nowNanos());
            giveUpIf(current::isBlocked, end);
            giveUpIf(current::isBlocked, opposite(end));
        } else if (passes && incoming.isBlocked()) {
            incoming.unblock();
            later(end, delay(end), incoming::release);
        }
    }

    /** Has all others give up their connections to a paused member, if the pause lasts. */
    void paused(String id) {
        SimContext context = context(id);
        for (End end : all()) {
            if (end.peer.equals(id)) {
                giveUpIf(() -> context.pausedFor().compareTo(LEAST_DETECTION) >= 0, end);
            }
        }
    }

    /**
     * Ends all connections of a member that has been killed. The others notice it at once, or, as
     * when the whole machine dies, by the silence.
     */
    void killed(String id) {
        for (End end : all()) {
            if (end.peer.equals(id) && end.current != null) {
                lose(end.current, end);
                later(end, scheduler.chance(silentDeaths) ? detection() : delay(end), () -> notice(end));
            }
        }
    }

    private void giveUpIf(BooleanSupplier silence, End end) {
        SimConnection current = end.current;
        later(end, detection(), () -> {
            if (!heartbeats && end.current == current && silence.getAsBoolean()) {
                close(end.self, end.peer);
            }
        });
    }

    private boolean isOpen(End end) {
        return network.passesBothWays(end.self, end.peer);
    }

    private Duration delay(End end) {
        return network.delay(end.self, end.peer);
    }

    private Duration detection() {
        return scheduler.between(LEAST_DETECTION, MOST_DETECTION);
    }

    private End end(String self, String peer) {
        return ends.computeIfAbsent(self, id -> new LinkedHashMap<>()).computeIfAbsent(peer, id -> new End(self, peer));
    }

    /** What the other member has of the same connection. */
    private End opposite(End end) {
        return end(/* self= */ end.peer, /* peer= */ end.self);
    }

    private List<End> all() {
        List<End> all = new ArrayList<>();
        ends.values().forEach(of -> all.addAll(of.values()));
        return all;
    }

    private void later(End end, Duration delay, Runnable task) {
        SimContext context = network.node(end.self);
        if (context != null) {
            context.runAfter(delay, task);
        }
    }

    private SimContext context(String id) {
        SimContext context = network.node(id);
        if (context == null) {
            throw new IllegalArgumentException("id: " + id + " (expected: a member that was started)");
        }
        return context;
    }

    private static long nanos(Duration duration) {
        return duration.toNanos();
    }
}
