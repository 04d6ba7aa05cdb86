package dev.carabiner.internal.member;

import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.lock.service.LockVerticle;
import dev.carabiner.internal.membership.MembershipVerticle;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.vertx.CallerPromise;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Takes a member out of the cluster without the loss of a lease or of a place in a queue. Each step
 * is bounded, and the next one follows whatever the outcome:
 *
 * <ol>
 *   <li>The member leaves the ring, but stays in its register as leaving. The other members claim
 *       its shards and ask it to hand them over. While no other member is active, it stays in
 *       the ring, or returns to it, and serves its own holders.
 *   <li>The member hands over all its shards. Only then may callers be sent elsewhere, and the
 *       gateways do so before the next step: a client that comes to another member at once finds
 *       its locks served there.
 *   <li>The coordinator withdraws what still waits there: those callers live in this process.
 *       The member writes what is left of the leases that no other one has taken over. Meanwhile
 *       it hands its history of past leases to a member that stays.
 *   <li>The member leaves the register. Owners keep the waits of a member that they saw leaving,
 *       and forget those of one that died.
 * </ol>
 */
final class MemberLeave {
    /** How long to wait for other members to take the shards over. Each lease adds a millisecond, up to the limit. */
    private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration HANDOVER_LIMIT = Duration.ofSeconds(14);
    /** How long to wait for owners to acknowledge the coordinator's withdrawals, and for the last checkpoints. */
    private static final Duration WITHDRAWAL_TIMEOUT = Duration.ofMillis(500);

    /** After how many checks of its shards, 20 ms apart, a leaving member reminds the others. */
    private static final int CHECKS_PER_NUDGE = 10;

    private final Vertx vertx;
    private final ClusterMember cluster;
    private final MembershipVerticle membership;
    private final LockVerticle locks;
    private final List<DeferredStopVerticle> verticles;

    /** @param verticles those of this member, in the order in which to stop them */
    MemberLeave(
            Vertx vertx,
            ClusterMember cluster,
            MembershipVerticle membership,
            LockVerticle locks,
            List<DeferredStopVerticle> verticles) {
        this.vertx = vertx;
        this.cluster = cluster;
        this.membership = membership;
        this.locks = locks;
        this.verticles = verticles;
    }

    /**
     * Takes a new ring, from any context. If the voters that leave may take the quorum with them, this is
     * the last chance to write what is left of the leases.
     */
    void ringChanged(RingView view) {
        RaftStatus status = cluster.raftStatus();
        List<String> voters = status.group().map(RaftStatus.Group::voters).orElse(List.of());
        List<MemberState> states = view.members().stream()
                .filter(member -> voters.contains(member.id()))
                .map(Member::state)
                .toList();
        if (states.contains(MemberState.LEAVING)
                && Collections.frequency(states, MemberState.ACTIVE) <= status.required() / 2) {
            coordination().runOnContext(now -> locks.member().checkpoint());
        }
    }

    /**
     * Carries out steps 1 and 2. Fails with {@code unavailable} after 16 s at most, and at once
     * without a majority, unless no other member is there to take anything over.
     */
    Future<Void> handOver() {
        if (cluster.raftStatus().isLost()) {
            // No member can take over, and nothing can be written: waiting would only take time.
            return isLast()
                    ? Future.succeededFuture()
                    : Future.failedFuture(LockFailures.unavailable("the cluster has no quorum"));
        }
        // A write of the ring that is merely late still takes effect, and the handover must not be cut short.
        return membership
                .leave()
                .transform(left -> left.succeeded()
                        ? handedOver()
                        : handedOver()
                                .transform(over -> Future.failedFuture(
                                        LockFailures.unavailable("the ring register is not responding: "
                                                + left.cause().getMessage()))));
    }

    private Future<Void> handedOver() {
        CallerPromise<Void> done = CallerPromise.here(vertx);
        return done.completedBy(coordination(), () -> {
            Duration needed = HANDOVER_TIMEOUT.plusMillis(locks.member().stats().leases());
            awaitIdle(System.nanoTime() + Math.min(needed.toNanos(), HANDOVER_LIMIT.toNanos()), 0, done);
        });
    }

    private void awaitIdle(long deadlineNanos, int checksBefore, Completable<Void> done) {
        LockMember member = locks.member();
        if (isLast() || member.isIdle()) {
            // Owners keep a wait for some seconds after its last reclaim. Reclaim all waits once
            // more, so that these seconds count from now.
            member.coordinator().reclaimer().reclaimAll();
            done.succeed();
        } else if (cluster.raftStatus().isLost() || System.nanoTime() - deadlineNanos >= 0) {
            done.fail(LockFailures.unavailable(
                    "shards not taken over in time: " + member.serving() + " (the member leaves anyway)"));
        } else {
            int checks = 1 + checksBefore;
            if (checks % CHECKS_PER_NUDGE == 0) {
                member.broadcastRingVersion();
            }
            vertx.setTimer(20, again -> awaitIdle(deadlineNanos, checks, done));
        }
    }

    private boolean isLast() {
        return membership.ring().view().members().stream()
                .noneMatch(other ->
                        other.state() == MemberState.ACTIVE && !other.id().equals(cluster.memberId()));
    }

    /** Carries out steps 3 and 4. Ends within 5.5 s, and never fails. */
    Future<Void> finish() {
        if (cluster.raftStatus().isLost()) {
            membership.giveUp();
        }
        Future<Boolean> history =
                CallerPromise.call(vertx, coordination(), () -> locks.member().handOverHistory());
        Future<Void> gone = Future.join(givenUp(), history).mapEmpty();
        for (DeferredStopVerticle deferredStop : verticles) {
            gone = gone.transform(before -> deferredStop.end()).otherwiseEmpty();
        }
        return gone;
    }

    private Future<Void> givenUp() {
        CallerPromise<Void> done = CallerPromise.here(vertx);
        long deadline = System.nanoTime() + WITHDRAWAL_TIMEOUT.toNanos();
        return done.completedBy(coordination(), () -> {
            locks.member().coordinator().giveUpAll();
            locks.member().checkpoint();
            awaitEmpty(deadline, done);
        });
    }

    private void awaitEmpty(long deadlineNanos, Completable<Void> done) {
        boolean empty =
                locks.member().coordinator().waiting() == 0 && locks.member().isAtRest();
        if (empty || cluster.raftStatus().isLost() || System.nanoTime() - deadlineNanos >= 0) {
            done.succeed();
        } else {
            vertx.setTimer(10, again -> awaitEmpty(deadlineNanos, done));
        }
    }

    private Context coordination() {
        return locks.coordination();
    }
}
