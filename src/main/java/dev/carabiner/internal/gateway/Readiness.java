package dev.carabiner.internal.gateway;

import io.vertx.core.Future;
import java.util.List;

/** Checks whether this member can serve now: it is in the ring and able to commit. */
@FunctionalInterface
public interface Readiness {
    /** Runs the check. A failure, or no response within two seconds, counts as not ready. */
    Future<Verdict> check();

    /**
     * The result of a check.
     *
     * @param reasons why the member is not ready, for people; empty if it is ready
     */
    record Verdict(List<String> reasons) {
        /** The member is ready. */
        public static final Verdict READY = new Verdict(List.of());

        public Verdict {
            reasons = List.copyOf(reasons);
        }

        public boolean isReady() {
            return reasons.isEmpty();
        }
    }
}
