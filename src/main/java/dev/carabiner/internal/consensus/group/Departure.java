package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.calls.CounterSession;
import dev.carabiner.internal.consensus.calls.PendingOperations;
import dev.carabiner.internal.consensus.packets.Intent;
import dev.carabiner.internal.consensus.state.Answer;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.storage.GenerationTracker;
import dev.carabiner.internal.consensus.storage.Storage;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;

/** Knows whether this member means to stay, and decides when one that leaves may go. */
public final class Departure {
    private final String self;
    private final GenerationTracker generations;
    private final PendingOperations operations;
    private final CounterSession counters;
    private final OtherMembers others;
    private final Storage storage;

    // Owned by the coordination context.
    private Intent intent;
    private Optional<Promise<Void>> released = Optional.empty();
    /** The generation whose leader knows that this member goes. */
    private Optional<Generation> knownIn = Optional.empty();

    private boolean tellingLeader;
    private boolean returns;

    /** @param intent of this member until it leaves */
    public Departure(
            String self,
            Intent intent,
            GenerationTracker generations,
            PendingOperations operations,
            CounterSession counters,
            OtherMembers others,
            Storage storage) {
        this.storage = storage;
        this.self = self;
        this.intent = intent;
        this.returns = intent == Intent.STAYS;
        this.generations = generations;
        this.operations = operations;
        this.counters = counters;
        this.others = others;
    }

    /** A member whose disk has failed offers its seat to others. */
    public Intent intent() {
        if (keepsSeat()) {
            return intent == Intent.GOES ? Intent.STOPS : Intent.STAYS;
        }
        return intent == Intent.STAYS && !storage.isSound() ? Intent.WATCHES : intent;
    }

    private boolean keepsSeat() {
        return returns && generations.isVoter() && storage.isUpgraded() && storage.isSound();
    }

    /** Lets this member give up its seat when it leaves, although it could come back with it. */
    public void giveUpSeat() {
        returns = false;
    }

    /** Offers the seat of this member to another one. Returns false if it is going already. */
    public boolean prepare() {
        if (intent == Intent.GOES) {
            return false;
        }
        intent = Intent.LEAVES;
        return true;
    }

    /** Begins to go. Completes when the others no longer need this member. */
    public Future<Void> begin() {
        intent = Intent.GOES;
        counters.close();
        Promise<Void> left = released.orElseGet(Promise::promise);
        released = Optional.of(left);
        return left.future();
    }

    /**
     * Releases a member that goes, if it is not needed any more.
     *
     * @param leaderless whether this member has long heard no leader
     */
    public void look(boolean leaderless) {
        released.ifPresent(left -> {
            tellLeader();
            if (isReleased(leaderless)) {
                left.tryComplete();
            }
        });
    }

    /**
     * Has the leader carry out a last operation of this member, once for each generation. A seal
     * that names this member may be on its way. The log keeps the order: such a seal ends the
     * generation, and the operation behind it is refused. After this operation, the leader names
     * this member no more. For a voter that keeps its seat, the leader takes the operation only if a
     * quorum stays. So of several that stop at once, not too many go.
     *
     * <p>The operation also drops the results of this member's counts. So it waits for those that are
     * under way: a count that was sent again behind it would be applied twice.
     */
    public void tellLeader() {
        Optional<Generation> present = generations.present();
        if (present.isEmpty()
                || tellingLeader
                || !counters.isIdle()
                || (generations.isVoter() && !keepsSeat())
                || knownIn.equals(present)) {
            return;
        }
        tellingLeader = true;
        operations.once(new Operation.Forget(self)).onComplete(done -> {
            tellingLeader = false;
            if (done.succeeded() && done.result() instanceof Answer.Applied) {
                knownIn = present;
            }
        });
    }

    private boolean isReleased(boolean leaderless) {
        Optional<Generation> present = generations.present();
        return present.isEmpty()
                || knownIn.equals(present)
                || (leaderless && (VoterIds.isDurable(self) || others.isLost(present.get())))
                || others.staying().allMatch(others::hasEnded);
    }
}
