package dev.carabiner.internal.consensus.host;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.consensus.Consensus;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.LockFailures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs {@code --begin-anew} and awaits the new group. Used on the coordination context. */
record Recovery(Consensus consensus, Timers timers, Promise<String> outcome) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** How long this member may take to notice voters that have just restarted. */
    private static final Duration PROOF_TIMEOUT = Duration.ofSeconds(1);

    /** Returns the id of the new group. */
    static Future<String> run(Consensus consensus, Timers timers, MemberIds ids, String memberId) {
        String voter = Stream.concat(
                        consensus.status().survivors().stream(),
                        consensus.generation().stream().flatMap(Generation::members))
                .filter(id -> ids.incarnationOf(id)
                        .filter(incarnation -> incarnation.id().equals(memberId))
                        .isPresent())
                .findAny()
                .orElse(memberId);
        Recovery recovery = new Recovery(consensus, timers, Promise.promise());
        recovery.request(voter, PROOF_TIMEOUT);
        return recovery.outcome.future();
    }

    private void request(String voter, Duration left) {
        Optional<String> refusal = consensus.beginAnew(voter);
        if (refusal.isEmpty()) {
            awaitNewGroup(voter, TIMEOUT);
        } else if (left.isNegative() || consensus.leader().isPresent()) {
            outcome.fail(new OperationFailure(ErrorCode.CONFLICT, refusal.get()));
        } else {
            timers.after(POLL_INTERVAL, () -> request(voter, left.minus(POLL_INTERVAL)));
        }
    }

    private void awaitNewGroup(String voter, Duration left) {
        Optional<String> group =
                consensus.leader().flatMap(led -> consensus.generation()).map(Generation::group);
        if (group.isPresent()) {
            outcome.complete(group.get());
        } else if (left.isNegative()) {
            outcome.fail(
                    LockFailures.unavailable("the voter was asked, but this member has not joined a new group within "
                            + TIMEOUT.toSeconds() + " s; see what carabiner cluster says now"));
        } else {
            // The request may be lost with a connection. It names the old group, so a retry is
            // safe.
            Optional<String> unusedRefusal = consensus.beginAnew(voter);
            timers.after(POLL_INTERVAL, () -> awaitNewGroup(voter, left.minus(POLL_INTERVAL)));
        }
    }
}
