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
final class EndedLives {
    private static final long DIAL_INTERVAL_NANOS = 500_000_000;
    private static final long RECHECK_INTERVAL_NANOS = 5_000_000_000L;
    private static final int MAX_LOOKS = 1_000;

    private final Mesh mesh;
    private final Runnable found;
    private final Map<Life, Look> looks = new HashMap<>();

    private enum Answer {
        NONE,
        REFUSED,
        REPLACED
    }

    private record Look(Answer answer, long dialledNanos) {}

    /**
     * @param found runs each time a dial shows that an incarnation has ended
     */
    EndedLives(Mesh mesh, Runnable found) {
        this.mesh = mesh;
        this.found = found;
    }

    /**
     * Whether an incarnation has ended. Dials in the background, so the first call returns false.
     *
     * @param certainly whether only another incarnation at its address counts as proof
     */
    boolean contains(Life life, boolean certainly) {
        if (mesh.connected().contains(life.id())) {
            looks.remove(life);
            return false;
        }
        long now = System.nanoTime();
        Look last = looks.getOrDefault(life, new Look(Answer.NONE, now - DIAL_INTERVAL_NANOS));
        long pause = last.answer() == Answer.NONE || certainly ? DIAL_INTERVAL_NANOS : RECHECK_INTERVAL_NANOS;
        if (last.answer() != Answer.REPLACED && now - last.dialledNanos() >= pause) {
            if (looks.size() >= MAX_LOOKS) {
                looks.clear();
            }
            looks.put(life, new Look(last.answer(), now));
            life.endpoint().ifPresent(address -> dial(life, address, now));
        }
        return last.answer() == Answer.REPLACED || (last.answer() == Answer.REFUSED && !certainly);
    }

    private void dial(Life life, Endpoint address, long nowNanos) {
        mesh.lifeAt(address).onComplete(outcome -> {
            Answer answer = outcome.succeeded()
                    ? outcome.result().equals(life.id()) ? Answer.NONE : Answer.REPLACED
                    : Mesh.isRefused(outcome.cause()) ? Answer.REFUSED : Answer.NONE;
            Look before = looks.put(life, new Look(answer, nowNanos));
            if (answer != Answer.NONE && (before == null || before.answer() != answer)) {
                found.run();
            }
        });
    }
}
