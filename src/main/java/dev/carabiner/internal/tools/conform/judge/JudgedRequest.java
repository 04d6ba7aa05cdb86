package dev.carabiner.internal.tools.conform.judge;

import dev.carabiner.internal.tools.conform.judge.Entry.Answered;
import dev.carabiner.internal.tools.conform.judge.Entry.Asked;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A request with what became of it.
 *
 * @param closed when its socket ended; empty if it did not
 */
record JudgedRequest(Asked asked, Optional<Answered> response, Optional<Long> closed) {
    /** How long after its wait a response is late. */
    private static final long RESPONSE_TIMEOUT = 4_000;

    private static final Set<String> INDETERMINATE = Set.of("unavailable", "internal");

    long at() {
        return asked.at();
    }

    int socket() {
        return asked.socket();
    }

    String op() {
        return asked.op();
    }

    Map<String, Object> args() {
        return asked.args();
    }

    String leaseId() {
        return String.valueOf(args().getOrDefault("leaseId", ""));
    }

    boolean isFor(String leaseId) {
        return leaseId().equals(leaseId);
    }

    long number(String argument) {
        return numberIn(args(), argument);
    }

    /** A number in the result; 0 if there is none. */
    long result(String field) {
        return response.map(one -> numberIn(one.result(), field)).orElse(0L);
    }

    static long numberIn(Map<String, Object> json, String field) {
        return json.getOrDefault(field, 0) instanceof Number number ? number.longValue() : 0;
    }

    boolean succeeded() {
        return response.filter(one -> one.error().isEmpty()).isPresent();
    }

    boolean failedWith(String... codes) {
        return response.filter(one -> Set.of(codes).contains(one.error())).isPresent();
    }

    /** Whether it was still unanswered at this time. */
    boolean isOpenAt(long time) {
        return at() <= time && response.map(one -> one.at() > time).orElse(true);
    }

    /**
     * Since when the client must take it that the outcome is unknown; empty if it knows the
     * outcome, or the response is not late yet.
     */
    Optional<Long> unknownSince(long over) {
        if (response.isPresent()) {
            return response.filter(one -> INDETERMINATE.contains(one.error())).map(Answered::at);
        }
        long late = at() + number("wait") + RESPONSE_TIMEOUT;
        return Optional.of(Math.min(late, closed.orElse(over))).filter(since -> since <= over);
    }

    @Override
    public String toString() {
        return op() + " of " + Findings.seconds(at());
    }
}
