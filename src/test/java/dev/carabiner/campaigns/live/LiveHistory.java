package dev.carabiner.campaigns.live;

import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.sim.locks.Call;
import dev.carabiner.sim.locks.ClientHistory;
import dev.carabiner.sim.locks.Hold;
import dev.carabiner.sim.locks.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Records all that clients saw, in true time. Owned by the event loop of the load until that
 * has ended.
 */
final class LiveHistory {
    private final TrueTime time;
    private final ClientHistory history = new ClientHistory();
    private final List<EarlyLoss> earlyLosses = new ArrayList<>();
    private final Resource checking = Resource.checkingTokens();
    private final Resource trusting = Resource.trusting();

    LiveHistory(TrueTime time) {
        this.time = time;
    }

    long now() {
        return time.nanos();
    }

    Call sent(String client, Call.Kind kind, LeaseKey key, String member) {
        return history.call(client, kind, key, member, now());
    }

    /** Notes how a call ended, and returns the time. */
    long ended(Call call, Reply reply) {
        long now = now();
        if (reply.isAnswer()) {
            call.answeredNanos = now;
            call.receivedNanos = Optional.of(now);
        }
        call.outcome = Optional.of(
                reply.succeeded()
                        ? Outcome.ok(reply.result().getLong("token", 0L))
                        : Outcome.failure(reply.code(), reply.message()));
        return now;
    }

    Hold hold(String client, LeaseRequest request, long token, long untilNanos) {
        return history.hold(client, request, token, now(), untilNanos);
    }

    /**
     * A lease that was reported as lost although its holder was still entitled to it.
     *
     * @param toRelease whether this was the answer to a release. An owner may carry out a release
     *     and die before it answers; the next owner gets the same request, and knows only that the
     *     lease is not held.
     */
    record EarlyLoss(String what, boolean toRelease, long sentNanos, long toldNanos) {
        boolean isExcusedBy(Strike strike) {
            return toRelease && sentNanos <= strike.untilNanos() && toldNanos >= strike.fromNanos();
        }
    }

    /** Notes a lease that was reported as lost although its holder was still entitled to it. */
    void earlyLoss(EarlyLoss loss) {
        earlyLosses.add(loss);
    }

    List<EarlyLoss> earlyLosses() {
        return earlyLosses;
    }

    ClientHistory seen() {
        return history;
    }

    Resource checking() {
        return checking;
    }

    Resource trusting() {
        return trusting;
    }
}
