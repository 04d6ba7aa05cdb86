package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.mesh.Endpoint;
import dev.carabiner.internal.mesh.Mesh;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds out which lives have ended, by dialling their addresses. If another life answers there, a
 * life is over for good. If nothing listens, it is over too, unless a firewall refuses the
 * connection; so the address is dialled again from time to time. Used on the coordination context.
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

    /** @param found runs each time a life was found to have ended */
    EndedLives(Mesh mesh, Runnable found) {
        this.mesh = mesh;
        this.found = found;
    }

    /**
     * Whether this life has ended. The answer follows some milliseconds after the first question.
     *
     * @param certainly whether only another life at its address is proof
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
