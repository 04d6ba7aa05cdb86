package dev.carabiner.internal.mesh;

import dev.carabiner.internal.base.timing.Backoff;
import dev.carabiner.internal.mesh.MeshSettings.Seed;
import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Dials the addresses at which other members may be. A host name is resolved for each attempt, and
 * may have several members. Dialling continues for as long as this member runs, because members
 * that could not reach each other at their start have no other way to meet.
 */
final class Seeds {
    private static final Logger LOG = System.getLogger(Mesh.class.getName());

    private static final Duration FIRST_RETRY_DELAY = Duration.ofMillis(50);
    private static final Duration LONGEST_RETRY_DELAY = Duration.ofSeconds(2);
    /** The interval between checks of a seed that has a connected member at each address. */
    private static final long RECHECK_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();
    /** How long a member searches before it continues without those that do not respond. */
    private static final long SEARCH_TIMEOUT_NANOS = Duration.ofSeconds(3).toNanos();
    /** How long a seed may lack a member before a warning. Members need that long to restart. */
    private static final long REPORT_DELAY_NANOS = Duration.ofSeconds(30).toNanos();
    /** After this many dials, a guessed address that keeps failing stops delaying the search. */
    private static final int GUESS_DIAL_LIMIT = 4;
    /**
     * How long a guessed address is dialled while it is unclear who listens there. On a busy host,
     * either member can miss the timeout of the handshake many times in a row.
     */
    private static final long GUESS_TIMEOUT_NANOS = Duration.ofMinutes(2).toNanos();

    private final List<SeedState> states = new ArrayList<>();
    private final Resolver resolver;
    private final Dials.Dialler dialler;
    private final Predicate<String> isConnected;
    private final RandomGenerator random;
    private final long sinceNanos;

    /** Finds all addresses of a host. */
    @FunctionalInterface
    interface Resolver {
        /** Fails if the host has no address; the message of the failure says why. */
        Future<List<String>> resolve(String host);
    }

    /** What the last dial of an address has shown. */
    private enum Finding {
        MEMBER,
        /** Nothing listens, or what listens has shown that it is not of this cluster. */
        NO_MEMBER,
        UNCLEAR;

        static Finding of(AsyncResult<?> dial) {
            if (dial.succeeded()) {
                return MEMBER;
            }
            return Mesh.isForeign(dial.cause()) || Mesh.isRefused(dial.cause()) ? NO_MEMBER : UNCLEAR;
        }
    }

    private static final class SeedState {
        private final Seed seed;
        private final Backoff backoff = new Backoff(FIRST_RETRY_DELAY, LONGEST_RETRY_DELAY);
        /** The incarnation that responded last, by address. */
        private final Map<String, String> incarnations = new HashMap<>();

        /** How many addresses the host name had when it was last resolved. */
        private int addresses;

        private boolean dialling;
        /** Whether a dial has ended. A failed guess gets a few more unless nothing listens. */
        private boolean dialled;

        private int dials;
        private Finding finding = Finding.UNCLEAR;

        /** Whether a member was connected at each address after the last attempt. */
        private boolean allConnected;

        private boolean reported;
        private long missedSinceNanos;
        private long nextNanos;
        private String lastError = "no response";
        private boolean hasUnknownPeer;
        /** Whether a dial is still to show that a listener here speaks, or that there is none. */
        private boolean silent = true;

        SeedState(Seed seed, long nowNanos) {
            this.seed = seed;
            this.missedSinceNanos = nowNanos;
            this.nextNanos = nowNanos;
        }

        /** Whether the address is configured, and not guessed. */
        boolean isConfigured() {
            return !seed.guessed();
        }
    }

    /**
     * @param isConnected returns whether there is a connection to the member with this id, or it is
     *     this one
     */
    Seeds(
            List<Seed> seeds,
            Resolver resolver,
            Dials.Dialler dialler,
            Predicate<String> isConnected,
            RandomGenerator random,
            long nowNanos) {
        seeds.forEach(seed -> states.add(new SeedState(seed, nowNanos)));
        this.resolver = resolver;
        this.dialler = dialler;
        this.isConnected = isConnected;
        this.random = random;
        this.sinceNanos = nowNanos;
    }

    /** Returns the incarnations that responded last at each configured seed. */
    List<Set<String>> membersAtSeeds() {
        return states.stream()
                .filter(SeedState::isConfigured)
                .map(state -> Set.copyOf(state.incarnations.values()))
                .toList();
    }

    /** Whether an incarnation responded last at a configured seed with only one address. */
    boolean isListed(String incarnation) {
        return states.stream()
                .anyMatch(state ->
                        state.isConfigured() && state.addresses == 1 && state.incarnations.containsValue(incarnation));
    }

    /**
     * Whether this member has had time to find those that started before it.
     *
     * @param handshakes how many are unfinished. Each may be with a member that no seed leads to
     */
    boolean hasSearched(int handshakes, long nowNanos) {
        return areOverdue(nowNanos) || (areDialled() && handshakes == 0);
    }

    /**
     * Whether each address was dialled, with or without success, and each member that responded is
     * connected. If two connections cross, each member can refuse one, and the two stay unconnected
     * until they dial again.
     */
    boolean areDialled() {
        return states.stream().allMatch(state -> state.dialled && isConnected(state));
    }

    /** Whether each member that responded at this seed is connected. */
    private boolean isConnected(SeedState state) {
        return state.incarnations.values().stream().allMatch(isConnected);
    }

    /** Whether the time for the first dials is over. */
    boolean areOverdue(long nowNanos) {
        return nowNanos - sinceNanos > SEARCH_TIMEOUT_NANOS;
    }

    /** Returns the first configured seed where an unknown peer listens, with the reason. */
    Optional<String> unknownPeer() {
        return states.stream()
                .filter(state -> state.hasUnknownPeer && state.isConfigured())
                .map(state -> state.seed.address() + " (" + state.lastError + ")")
                .findFirst();
    }

    /** Returns the guessed addresses at which a paused member may listen. */
    List<Endpoint> silentGuesses() {
        return states.stream()
                .filter(state -> state.seed.guessed() && state.silent)
                .map(state -> state.seed.address())
                .toList();
    }

    /** Starts the dials that are due. */
    void tick(long nowNanos) {
        for (SeedState state : states) {
            boolean over = state.seed.guessed() && state.dialled && !mayHideMember(state, nowNanos);
            if (state.allConnected && !isConnected(state)) {
                // A member has gone. Its next incarnation may be there soon.
                state.allConnected = false;
                state.missedSinceNanos = nowNanos;
                state.nextNanos = nowNanos;
            }
            if (!state.dialling && !over && nowNanos - state.nextNanos >= 0) {
                resolveAndDial(state, nowNanos);
            }
        }
    }

    /** Whether a guessed address is worth another dial. */
    private boolean mayHideMember(SeedState state, long nowNanos) {
        return nowNanos - sinceNanos <= GUESS_TIMEOUT_NANOS
                && (state.finding == Finding.UNCLEAR || (state.finding == Finding.MEMBER && !isConnected(state)));
    }

    private void resolveAndDial(SeedState state, long nowNanos) {
        state.dialling = true;
        resolver.resolve(state.seed.address().host())
                .compose(hosts -> {
                    state.addresses = hosts.size();
                    state.incarnations.keySet().retainAll(hosts);
                    return Future.join(hosts.stream()
                            .map(host -> dialUnlessConnected(state, host))
                            .toList());
                })
                .onComplete(outcome -> {
                    state.dialling = false;
                    state.dials++;
                    state.finding = Finding.of(outcome);
                    boolean listens = outcome.failed() && !Mesh.isRefused(outcome.cause());
                    state.dialled |= !state.seed.guessed() || !listens || state.dials >= GUESS_DIAL_LIMIT;
                    state.hasUnknownPeer = outcome.cause() instanceof UnknownPeerException;
                    state.silent = outcome.cause() instanceof ConnectTimeoutException
                            || (outcome.cause() instanceof UnknownPeerException unknown && unknown.isSilent());
                    if (outcome.succeeded() && isConnected(state)) {
                        state.backoff.reset();
                        state.allConnected = true;
                        state.reported = false;
                        state.nextNanos = nowNanos + RECHECK_INTERVAL_NANOS;
                    } else {
                        // Two members whose connections crossed need different delays, or their
                        // next connections cross again.
                        state.lastError = outcome.failed()
                                ? String.valueOf(outcome.cause().getMessage())
                                : "it refused one connection in favour of another, and neither is left";
                        long pause = state.backoff.next().toNanos();
                        state.nextNanos = nowNanos + pause / 2 + random.nextLong(pause);
                        report(state, nowNanos);
                    }
                });
    }

    private Future<String> dialUnlessConnected(SeedState state, String host) {
        String known = state.incarnations.get(host);
        if (known != null && isConnected.test(known)) {
            return Future.succeededFuture(known);
        }
        return dialler.dial(new Endpoint(host, state.seed.address().port()))
                .onSuccess(incarnation -> state.incarnations.put(host, incarnation));
    }

    private void report(SeedState state, long nowNanos) {
        if (state.isConfigured() && !state.reported && nowNanos - state.missedSinceNanos > REPORT_DELAY_NANOS) {
            state.reported = true;
            LOG.log(
                    Level.WARNING,
                    "no member at {0}, which is listed in cluster.join: {1} (expected: the cluster.meshPort"
                            + " of a member, open to all others)",
                    state.seed.address(),
                    state.lastError);
        }
    }
}
