package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.mesh.Endpoint;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.mesh.MeshAccess;
import dev.carabiner.internal.ports.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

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

    private static final int DIALS_LIMIT = 1_000;

    private final MeshAccess mesh;
    private final Ticker ticker;
    private final String ownId;
    private final Runnable onEnded;
    private final Map<Incarnation, Long> seenNanos = new HashMap<>();
    private final Map<Incarnation, Dial> dials = new HashMap<>();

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

    private record Dial(Evidence evidence, long dialledNanos) {}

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
        Set<String> alive = new HashSet<>();
        alive.add(ownId);
        for (String id : mesh.connected()) {
            mesh.addressOf(id).ifPresent(address -> {
                seenNanos.put(new Incarnation(id, address), now);
                alive.add(id);
            });
        }
        seenNanos.values().removeIf(seen -> now - seen >= RECONNECT_TIMEOUT.toNanos());
        for (Incarnation seen : seenNanos.keySet()) {
            if (!alive.contains(seen.id()) && !hasEnded(seen, Evidence.REFUSED)) {
                alive.add(seen.id());
            }
        }
        return Set.copyOf(alive);
    }

    /** Whether there is so much evidence of an end. Dials in the background, so the first call returns false. */
    boolean hasEnded(Incarnation incarnation, Evidence needed) {
        dialIfDue(incarnation, needed);
        Dial last = dials.get(incarnation);
        return last != null && last.evidence().isAtLeast(needed);
    }

    /**
     * Dials an incarnation, unless it is connected or replaced. If it runs, the connection stays.
     *
     * @param needed with so much evidence of its end, it is dialled less often
     */
    void dialIfDue(Incarnation incarnation, Evidence needed) {
        if (mesh.connected().contains(incarnation.id())) {
            dials.remove(incarnation);
            return;
        }
        long now = ticker.nanoTime();
        Dial last = dials.getOrDefault(incarnation, new Dial(Evidence.NONE, now - DIAL_INTERVAL.toNanos()));
        Duration interval = last.evidence().isAtLeast(needed) ? RECHECK_INTERVAL : DIAL_INTERVAL;
        if (last.evidence() != Evidence.REPLACED && now - last.dialledNanos() >= interval.toNanos()) {
            if (dials.size() >= DIALS_LIMIT) {
                dials.clear();
            }
            dials.put(incarnation, new Dial(last.evidence(), now));
            incarnation.endpoint().ifPresent(address -> dial(incarnation, address, now));
        }
    }

    private void dial(Incarnation incarnation, Endpoint address, long nowNanos) {
        mesh.incarnationAt(address).onComplete(outcome -> {
            Evidence evidence = outcome.succeeded()
                    ? outcome.result().equals(incarnation.id()) ? Evidence.NONE : Evidence.REPLACED
                    : Mesh.isRefused(outcome.cause()) ? Evidence.REFUSED : Evidence.NONE;
            Dial before = dials.put(incarnation, new Dial(evidence, nowNanos));
            if (evidence != Evidence.NONE && (before == null || before.evidence() != evidence)) {
                onEnded.run();
            }
        });
    }
}
