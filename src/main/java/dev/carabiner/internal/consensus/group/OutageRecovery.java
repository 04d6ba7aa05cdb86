package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.calls.TokenFloor;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Timeline;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Ends an outage of a group. Journals may have been replaced by old copies meanwhile, so the first
 * leader cannot know that its log has every commit, nor that no other history has served. Before it
 * admits any call, it takes two steps:
 *
 * <ol>
 *   <li>It raises the token floor to its clock, above the tokens of any other history.
 *   <li>With more than one voter, it begins a {@link Timeline}: it seals to a
 *       generation with a number from its clock. If clocks are right, two histories then never
 *       serve under one number, the one that resumed last wins when they meet, and the members of
 *       the other one can tell: see {@link ForkCheck}.
 * </ol>
 *
 * <p>For example, A, B and C stop in generation 7. An operator restores A and B from backups of
 * generation 5, and starts them without C. Their leader seals from 5 to N, a number from its clock
 * that is far above 7. C returns with the other history, and follows N because N is higher. The
 * registers that C downloads record the jump from 5 to N. So C knows that the commits of 6 and 7
 * are lost: it logs an error, and keeps its journal as {@code journal.superseded}.
 *
 * <p>A leader assumes an outage unless it knows that the group served a moment ago, and that most
 * voters have run since then.
 */
public final class OutageRecovery {
    /** A first generation refuses all entries until its opening entry is applied again. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(20);

    private final VoterPlan plan;
    private final ConsensusEnvironment environment;
    private final TokenFloor floor;

    // Owned by the coordination context.
    /** When this member last knew that its history served; empty if it never did. */
    private OptionalLong servedNanos = OptionalLong.empty();
    /** The members that have resumed from their journals since then. */
    private final Set<String> restarted = new HashSet<>();

    /** Whether a timeline has begun, and this member has not seen it serve yet. */
    private boolean timelineUnused;

    private Optional<Attempt> attempt = Optional.empty();

    /** @param parent the last entry before the term in which the seat leads */
    private record Attempt(Seat seat, Version parent) {}

    public OutageRecovery(VoterPlan plan, ConsensusEnvironment environment, TokenFloor floor) {
        this.plan = plan;
        this.environment = environment;
        this.floor = floor;
    }

    /**
     * Ends the outage if the seal begins a timeline, and was appended in the present term. A seal
     * of an earlier term may come from a backup, and so belong to an earlier outage.
     */
    public void onSealed(Seat seat, Operation.Seal seal) {
        if (seal.timeline().isPresent() && seat.isSealedInThisTerm()) {
            onServed();
            timelineUnused = true;
        }
    }

    public void onSeatEnded() {
        attempt = Optional.empty();
    }

    /** Handles an announcement of the present generation. */
    public void onAnnouncement(String from, Packet.Announcement announcement) {
        if (announcement.committed() && announcement.leader().equals(from) && !plan.parks(announcement.generation())) {
            onServed();
        }
    }

    public void onRestarted(String member) {
        restarted.add(member);
    }

    /** Forgets when the group last served, because that was in the history which has lost the fork. */
    void onFork() {
        servedNanos = OptionalLong.empty();
        timelineUnused = false;
    }

    /** Begins to end an outage, if there was one. The seat has just appended its no-op. */
    public void onElected(Seat seat) {
        Generation present = seat.generation();
        attempt = Optional.empty();
        if (!seat.mayHaveServed()) {
            onServed(); // There is no past that a backup could bring back.
        } else if (!plan.parks(present) && followsOutage(present)) {
            attempt = Optional.of(new Attempt(
                    seat, new Version(present.number(), seat.logEnd().lastIndex() - 1)));
            raiseFloor(attempt.get());
        }
    }

    /** Records that this leader still serves, unless it wakes from a long pause and cannot know. */
    public void tick(Seat seat) {
        if (seat.isConfirmedLeader() && !isInProgress() && !plan.parks(seat.generation()) && hasJustServed()) {
            onServed();
        }
    }

    /** Whether this member leads, but does not serve yet. */
    public boolean isInProgress() {
        return attempt.filter(own -> own.seat().isLeader()).isPresent();
    }

    /** Whether this member must hold an operation back, because it leads but does not serve yet. */
    public boolean refuses(Operation operation) {
        return isInProgress() && !(operation instanceof Operation.Raise);
    }

    private boolean followsOutage(Generation present) {
        return !hasJustServed() || haveMostRestarted(present);
    }

    private boolean haveMostRestarted(Generation present) {
        return present.members().filter(restarted::contains).count() >= present.majority();
    }

    private void raiseFloor(Attempt own) {
        own.seat().propose(new Operation.Raise(floor.atClock()), result -> {
            if (result instanceof OperationResult.Applied) {
                proceed(own, this::beginTimeline);
            } else {
                environment.timers().after(RETRY_DELAY, () -> proceed(own, this::raiseFloor));
            }
        });
    }

    private void proceed(Attempt own, Consumer<Attempt> step) {
        attempt.filter(present -> present.equals(own) && isInProgress()).ifPresent(step);
    }

    private void beginTimeline(Attempt own) {
        Generation present = own.seat().generation();
        // A timeline whose journals are slow to write looks like another outage. So the leader
        // begins no second timeline before the first has served, unless most voters restarted.
        boolean begun = timelineUnused && !haveMostRestarted(present);
        // A single voter begins no timeline. It may be a backup from before the group grew, and would
        // then win over the group that has the newer leases.
        if (begun || present.voters().size() == 1) {
            attempt = Optional.empty();
            onServed();
            return;
        }
        Timeline timeline =
                new Timeline(own.parent(), present.numberAt(environment.ticker().wallMillis()));
        String self = own.seat().leader().orElseThrow();
        // If this fails, the generation or the term has ended, and the next leader starts over.
        own.seat()
                .propose(
                        new Operation.Seal(present.voters(), self, Optional.empty(), Optional.of(timeline)),
                        result -> {});
    }

    private boolean hasJustServed() {
        // Restored voters wait this long for this member, so they cannot have served without it.
        return servedNanos.isPresent()
                && environment.ticker().nanoTime() - servedNanos.getAsLong() < RestartCheck.TIMEOUT.toNanos();
    }

    private void onServed() {
        servedNanos = OptionalLong.of(environment.ticker().nanoTime());
        restarted.clear();
        timelineUnused = false;
    }
}
