package dev.carabiner.internal.mesh;

import dev.carabiner.internal.base.timing.Backoff;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Dials each member of the ring to which there is no connection, until there is one. The delay
 * between attempts grows to two seconds, with jitter. Of two members, the one with the lower name
 * dials at once and the other a moment later, so that their connections seldom cross.
 *
 * <p>A member that has dialled this one is also dialled back once. So a firewall that is open in
 * only one direction is reported early, and not when the connection must be made again.
 */
final class Dials {
    private static final Logger LOG = System.getLogger(Mesh.class.getName());

    private static final Duration FIRST_RETRY_DELAY = Duration.ofMillis(50);
    private static final Duration LONGEST_RETRY_DELAY = Duration.ofSeconds(2);
    private static final long HIGHER_NAME_DELAY_NANOS = Duration.ofMillis(100).toNanos();
    /** How long a member is unreachable before a warning is logged. */
    private static final long REPORT_DELAY_NANOS = Duration.ofSeconds(3).toNanos();

    private final String ownName;
    private final Dialler dialler;
    private final Function<String, Optional<MeshConnection>> connections;
    private final Consumer<Set<String>> blocked;
    private final RandomGenerator random;
    private final Map<String, DialState> wanted = new HashMap<>();
    private Set<String> lastBlocked = Set.of();

    @FunctionalInterface
    interface Dialler {
        /**
         * Dials an address, and completes with the incarnation of the member there. It also
         * succeeds if that member is this one, or if either end reports an existing connection.
         * Fails with the reason if nothing responds, or if one end refuses the other.
         */
        Future<String> dial(Endpoint address);
    }

    private static final class DialState {
        private final Peer peer;
        private final Backoff backoff = new Backoff(FIRST_RETRY_DELAY, LONGEST_RETRY_DELAY);
        private boolean dialling;
        private boolean connected;
        private boolean reported;
        /** Whether a dial from this member to the peer has ever succeeded. */
        private boolean reached;

        private boolean blocked;
        private long nextNanos;
        private long backoffStartNanos;
        private String lastError = "no response";

        DialState(Peer peer, long nowNanos) {
            this.peer = peer;
            this.backoffStartNanos = nowNanos;
        }
    }

    /**
     * @param connections returns the connection to the member with this id
     * @param blocked receives the ids of all members that are connected but cannot be dialled,
     *     after each change
     */
    Dials(
            String ownName,
            Dialler dialler,
            Function<String, Optional<MeshConnection>> connections,
            Consumer<Set<String>> blocked,
            RandomGenerator random) {
        this.ownName = ownName;
        this.dialler = dialler;
        this.connections = connections;
        this.blocked = blocked;
        this.random = random;
    }

    /** Sets the members to which there should be a connection. */
    void setPeers(Collection<Peer> peers, long nowNanos) {
        Map<String, DialState> before = new HashMap<>(wanted);
        wanted.clear();
        for (Peer peer : peers) {
            DialState known = before.get(peer.id());
            wanted.put(peer.id(), known != null && known.peer.equals(peer) ? known : newState(peer, nowNanos));
        }
        tick(nowNanos);
    }

    /** Returns the member name of an incarnation; empty if no connection to it is wanted. */
    Optional<String> wantedName(String incarnation) {
        return Optional.ofNullable(wanted.get(incarnation)).map(entry -> entry.peer.name());
    }

    private DialState newState(Peer peer, long nowNanos) {
        DialState fresh = new DialState(peer, nowNanos);
        restartBackoff(fresh, nowNanos);
        return fresh;
    }

    private void restartBackoff(DialState entry, long nowNanos) {
        entry.backoffStartNanos = nowNanos;
        entry.nextNanos = ownName.compareTo(entry.peer.name()) < 0 ? nowNanos : nowNanos + HIGHER_NAME_DELAY_NANOS;
        entry.backoff.reset();
    }

    /** Starts the dials that are due, and logs members that stay unreachable. */
    void tick(long nowNanos) {
        for (DialState entry : List.copyOf(wanted.values())) {
            Optional<MeshConnection> connection = connections.apply(entry.peer.id());
            boolean connected = connection.isPresent();
            if (connected) {
                reportReconnected(entry);
                entry.reached |= connection.get().isDialled();
                if (!entry.connected) {
                    restartBackoff(entry, nowNanos);
                }
                if (!entry.reached) {
                    dialIfDue(entry, nowNanos);
                    reportBlocked(entry, nowNanos);
                }
            } else {
                if (entry.connected) {
                    restartBackoff(entry, nowNanos);
                }
                dialIfDue(entry, nowNanos);
                reportUnreachable(entry, nowNanos);
            }
            entry.connected = connected;
        }
        notifyBlocked();
    }

    private void dialIfDue(DialState entry, long nowNanos) {
        if (entry.dialling || nowNanos - entry.nextNanos < 0) {
            return;
        }
        entry.dialling = true;
        long pause = entry.backoff.next().toNanos();
        entry.nextNanos = nowNanos + pause / 2 + random.nextLong(pause);
        dialler.dial(entry.peer.address()).onComplete(dialled -> {
            entry.dialling = false;
            if (dialled.failed()) {
                entry.lastError = String.valueOf(dialled.cause().getMessage());
            } else {
                entry.reached = true;
                entry.blocked = false;
            }
        });
    }

    private void reportBlocked(DialState entry, long nowNanos) {
        if (!entry.blocked && nowNanos - entry.backoffStartNanos > REPORT_DELAY_NANOS) {
            entry.blocked = true;
            LOG.log(
                    Level.WARNING,
                    "member {0} has connected, but cannot be reached at {1}: {2} (expected:"
                            + " cluster.meshPort open between all members, in both directions)",
                    entry.peer.name(),
                    entry.peer.address(),
                    entry.lastError);
        }
    }

    private void notifyBlocked() {
        Set<String> now = wanted.values().stream()
                .filter(entry -> entry.blocked)
                .map(entry -> entry.peer.id())
                .collect(Collectors.toSet());
        if (!now.equals(lastBlocked)) {
            lastBlocked = now;
            blocked.accept(now);
        }
    }

    private static void reportUnreachable(DialState entry, long nowNanos) {
        if (!entry.reported && nowNanos - entry.backoffStartNanos > REPORT_DELAY_NANOS) {
            entry.reported = true;
            LOG.log(
                    Level.WARNING,
                    "no connection to member {0} at {1}: {2}; locks that it owns are not served here"
                            + " (expected: cluster.meshPort open between all members)",
                    entry.peer.name(),
                    entry.peer.address(),
                    entry.lastError);
        }
    }

    private static void reportReconnected(DialState entry) {
        if (entry.reported) {
            entry.reported = false;
            LOG.log(Level.INFO, "reconnected to member {0}", entry.peer.name());
        }
    }
}
