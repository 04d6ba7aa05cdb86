package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.mesh.Endpoint;
import dev.carabiner.internal.mesh.Mesh;
import java.util.HashMap;
import java.util.Map;

/**
 * Detects which incarnations have ended, by dialling their addresses. Another incarnation at the
 * address is proof. A refused connection is weaker evidence, because a firewall can cause it, so
 * such an address is dialled again at intervals. Used on the coordination context.
 */
final class EndedIncarnations {
    private static final long DIAL_INTERVAL_NANOS = 500_000_000;
    private static final long RECHECK_INTERVAL_NANOS = 5_000_000_000L;
    private static final int DIALS_LIMIT = 1_000;

    private final Mesh mesh;
    private final Runnable onEnded;
    private final Map<Incarnation, Dial> dials = new HashMap<>();

    private enum Evidence {
        NONE,
        REFUSED,
        REPLACED
    }

    private record Dial(Evidence evidence, long dialledNanos) {}

    /**
     * @param onEnded runs each time a dial shows that an incarnation has ended
     */
    EndedIncarnations(Mesh mesh, Runnable onEnded) {
        this.mesh = mesh;
        this.onEnded = onEnded;
    }

    /**
     * Whether an incarnation has ended. Dials in the background, so the first call returns false.
     *
     * @param certainly whether only another incarnation at its address counts as proof
     */
    boolean contains(Incarnation incarnation, boolean certainly) {
        if (mesh.connected().contains(incarnation.id())) {
            dials.remove(incarnation);
            return false;
        }
        long now = System.nanoTime();
        Dial last = dials.getOrDefault(incarnation, new Dial(Evidence.NONE, now - DIAL_INTERVAL_NANOS));
        long pause = last.evidence() == Evidence.NONE || certainly ? DIAL_INTERVAL_NANOS : RECHECK_INTERVAL_NANOS;
        if (last.evidence() != Evidence.REPLACED && now - last.dialledNanos() >= pause) {
            if (dials.size() >= DIALS_LIMIT) {
                dials.clear();
            }
            dials.put(incarnation, new Dial(last.evidence(), now));
            incarnation.endpoint().ifPresent(address -> dial(incarnation, address, now));
        }
        return last.evidence() == Evidence.REPLACED || (last.evidence() == Evidence.REFUSED && !certainly);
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
