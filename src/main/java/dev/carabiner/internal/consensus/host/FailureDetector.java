package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.mesh.Endpoint;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.mesh.MeshAccess;
import dev.carabiner.internal.ports.Ticker;
import io.vertx.core.AsyncResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects which incarnations are alive, from their connections, and which have ended, by dialling
 * their addresses. One that is merely silent is neither. Used on the coordination context.
 */
final class FailureDetector {
    /** How long a disconnected member still counts as alive, unless it is known to have ended. */
    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration DIAL_INTERVAL = Duration.ofMillis(500);
    /** The interval between dials of an address whose refusal counts as an end. */
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(5);

    private static final int PROBE_LIMIT = 1_000;

    private final MeshAccess mesh;
    private final Ticker ticker;
    private final String ownId;
    private final Runnable onEnded;
    private final Map<Incarnation, Long> seenNanos = new HashMap<>();
    private final Map<Incarnation, Probe> probes = new HashMap<>();

    /** What a dial has shown of the end of an incarnation, the weakest first. */
    enum Evidence {
        NONE,
        /** Its address refuses connections. A firewall can cause that too. */
        REFUSED,
        /** Another incarnation responds at its address, which is proof. */
        REPLACED;

        boolean isAtLeast(Evidence other) {
            return compareTo(other) >= 0;
        }
    }

    /** The dials of one incarnation since it was last connected. */
    private static final class Probe {
        private Evidence evidence = Evidence.NONE;
        private long dialledNanos;
        private long dials;
        /** The number of the dial that gave the evidence. */
        private long evidenceDial;

        /**
         * Takes the outcome of a dial, and returns whether it changes the evidence. A silent dial
         * ends after later ones, so it must not undo what those have shown.
         */
        boolean record(long dial, Evidence found) {
            if (evidence == Evidence.REPLACED || (dial < evidenceDial && found != Evidence.REPLACED)) {
                return false;
            }
            Evidence before = evidence;
            evidence = found;
            evidenceDial = dial;
            return found != before;
        }
    }

    /** @param onEnded runs each time a dial shows that an incarnation has ended */
    FailureDetector(MeshAccess mesh, Ticker ticker, String ownId, Runnable onEnded) {
        this.mesh = mesh;
        this.ticker = ticker;
        this.ownId = ownId;
        this.onEnded = onEnded;
    }

    /** Returns the ids of this member, of the connected ones, and of those that may be reconnecting. */
    Set<String> alive() {
        long now = ticker.nanoTime();
        mesh.connected()
                .forEach(id ->
                        mesh.addressOf(id).ifPresent(address -> seenNanos.put(new Incarnation(id, address), now)));
        seenNanos.values().removeIf(seen -> now - seen >= RECONNECT_TIMEOUT.toNanos());
        Stream<String> others = seenNanos.keySet().stream()
                .filter(seen -> !hasEnded(seen, Evidence.REFUSED))
                .map(Incarnation::id);
        return Stream.concat(Stream.of(ownId), others).collect(Collectors.toUnmodifiableSet());
    }

    /** Gives a member no time to reconnect, if it is disconnected now. */
    void stopAwaiting(String id) {
        seenNanos.keySet().removeIf(seen -> seen.id().equals(id));
    }

    /** Whether there is so much evidence of an end. Dials in the background, so the first call returns false. */
    boolean hasEnded(Incarnation incarnation, Evidence needed) {
        dialIfDue(incarnation, needed);
        Probe probe = probes.get(incarnation);
        return probe != null && probe.evidence.isAtLeast(needed);
    }

    /**
     * Dials an incarnation, unless it is connected or replaced. If it runs, the connection stays.
     *
     * @param needed with so much evidence of its end, it is dialled less often
     */
    void dialIfDue(Incarnation incarnation, Evidence needed) {
        if (mesh.isConnected(incarnation.id())) {
            probes.remove(incarnation);
            return;
        }
        if (probes.size() > PROBE_LIMIT) {
            probes.clear();
        }
        long now = ticker.nanoTime();
        Probe probe = probes.computeIfAbsent(incarnation, first -> new Probe());
        Duration interval = probe.evidence.isAtLeast(needed) ? RECHECK_INTERVAL : DIAL_INTERVAL;
        if (probe.evidence != Evidence.REPLACED
                && (probe.dials == 0 || now - probe.dialledNanos >= interval.toNanos())) {
            probe.dialledNanos = now;
            incarnation.endpoint().ifPresent(address -> dial(incarnation, address, probe));
        }
    }

    private void dial(Incarnation incarnation, Endpoint address, Probe probe) {
        long number = ++probe.dials;
        mesh.incarnationAt(address).onComplete(outcome -> {
            Evidence evidence = evidenceOf(outcome, incarnation.id());
            if (probe.record(number, evidence) && evidence != Evidence.NONE) {
                onEnded.run();
            }
        });
    }

    private static Evidence evidenceOf(AsyncResult<String> outcome, String id) {
        if (outcome.succeeded()) {
            return id.equals(outcome.result()) ? Evidence.NONE : Evidence.REPLACED;
        }
        return Mesh.isRefused(outcome.cause()) ? Evidence.REFUSED : Evidence.NONE;
    }
}
