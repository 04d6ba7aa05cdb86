package dev.carabiner.internal.member;

import dev.carabiner.ErrorCode;
import dev.carabiner.MemberState;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.LockFailures;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Checks whether clients should be sent to a member that has joined. The member keeps its
 * {@link ReadinessHistory} by checks of its own. A probe only reads the result, so it does not matter
 * when probes come, or whether any came before.
 */
final class MemberHealth {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    /** Long enough for a change of leader between two checks. */
    private static final Duration CONTACT_TIMEOUT = Duration.ofSeconds(6);

    private final String ownId;
    private final Supplier<RaftStatus> raft;
    private final SharedRing ring;
    private final Ticker ticker;

    /** Owned by the check in progress. */
    private ReadinessHistory ready = ReadinessHistory.NEW;

    private volatile List<String> reasonsNotReady = List.of();
    private volatile long contactNanos;

    /** @param obstacles why this member cannot do its work; empty if it can */
    private record Finding(List<String> obstacles, boolean othersWork) {}

    MemberHealth(String ownId, Supplier<RaftStatus> raft, SharedRing ring, Ticker ticker) {
        this.ownId = ownId;
        this.raft = raft;
        this.ring = ring;
        this.ticker = ticker;
    }

    /** Begins the checks, which go on until the member has left. Call this once, when it has just joined. */
    void follow(Timers timers, BooleanSupplier left) {
        note(findIn(ring.view()), timers, left);
    }

    private void note(Finding finding, Timers timers, BooleanSupplier left) {
        long now = ticker.nanoTime();
        ready = ready.after(finding.obstacles().isEmpty(), finding.othersWork(), now);
        reasonsNotReady = ready.reasonsNotReady(finding.obstacles(), now);
        timers.within(CHECK_INTERVAL, () -> {
            if (!left.getAsBoolean()) {
                find().onSuccess(next -> note(next, timers, left));
            }
        });
    }

    /** Tells people why no clients should be sent to this member, as of the last check; empty if they should. */
    List<String> reasonsNotReady() {
        return reasonsNotReady;
    }

    /** Whether a quorum has recently confirmed the ring of this member, and is not known to be lost. */
    boolean hasQuorum() {
        return !isCutOff(raft.get()) && contactAge().compareTo(CONTACT_TIMEOUT) <= 0;
    }

    /** Unlike readiness, this also fails when no other member would do better. */
    Duration requireQuorumContact() {
        Duration age = contactAge();
        if (!hasQuorum()) {
            throw new OperationFailure(
                    ErrorCode.UNAVAILABLE,
                    "this member last reached a quorum " + age.toSeconds() + " s ago",
                    isCutOff(raft.get()) ? JsonObject.of(LockFailures.NO_QUORUM, true) : JsonObject.of());
        }
        if (ring.view().lockRing().isEmpty()) {
            throw LockFailures.unavailable("the ring has too few active members");
        }
        return age;
    }

    private Duration contactAge() {
        return Duration.ofNanos(ticker.nanoTime() - contactNanos);
    }

    /** A leader that was paused or cut off learns only seconds later that it no longer leads. */
    private boolean isCutOff(RaftStatus status) {
        return status.isLost()
                || status.group()
                        .filter(group -> group.leader().equals(Optional.of(ownId))
                                && 2 * status.members() <= group.voters().size())
                        .isPresent();
    }

    private Future<Finding> find() {
        RaftStatus status = raft.get();
        if (status.isLost()) {
            return Future.succeededFuture(new Finding(List.of(status.explanation()), false));
        }
        return ring.refresh().map(this::findIn).otherwise(this::noResponse);
    }

    private Finding findIn(RingView view) {
        contactNanos = ticker.nanoTime();
        return new Finding(obstacles(view, ownId), true);
    }

    static List<String> obstacles(RingView view, String ownId) {
        if (view.lockRing().isEmpty()) {
            return List.of("the ring has too few active members");
        }
        // Other members may have taken it out because they thought it dead. It adds itself again
        // within seconds.
        boolean stands = view.members().stream()
                .anyMatch(member -> member.id().equals(ownId) && member.state() == MemberState.ACTIVE);
        return stands ? List.of() : List.of("this member is not in the ring");
    }

    private Finding noResponse(Throwable failure) {
        RaftStatus status = raft.get();
        boolean led = status.group().flatMap(RaftStatus.Group::leader).isPresent();
        return new Finding(
                List.of("the ring register is not responding: " + failure.getMessage(), status.explanation()), led);
    }
}
