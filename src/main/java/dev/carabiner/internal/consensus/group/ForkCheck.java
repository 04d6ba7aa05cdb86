package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.calls.TokenFloor;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.GroupRegisters;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Timeline;
import dev.carabiner.internal.consensus.storage.GenerationTracker;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Recognizes a later generation that does not continue this member's history, because most voters
 * were restored from old journals. A group can have only one history, so the member follows the
 * other one. It logs an error, keeps its journal, and raises the token floor above its own tokens.
 */
public record ForkCheck(
        String self,
        ConsensusEnvironment environment,
        GenerationTracker generations,
        TokenFloor floor,
        RestartCheck restart,
        OutageRecovery recovery) {
    private static final Logger LOG = System.getLogger(ForkCheck.class.getName());

    /**
     * Call this before the member enters a generation whose registers it has downloaded.
     *
     * @param known the committed registers that it has so far
     */
    public void onDownloaded(Packet.Start next, Registers known) {
        generations
                .present()
                .filter(present ->
                        generations.isLater(next.generation()) && !continues(next.registers(), present, known))
                .ifPresent(lost -> giveWay(lost, known, next.generation()));
    }

    /** The token floor never falls within one history, so a lower floor reveals a fork too. */
    private boolean continues(Registers next, Generation present, Registers known) {
        return next.floor() >= known.floor()
                && GroupRegisters.timelines(next).stream().noneMatch(timeline -> lacksCommits(timeline, present));
    }

    private boolean lacksCommits(Timeline timeline, Generation present) {
        return timeline.skips(present.number())
                || environment
                        .storage()
                        .seat()
                        .filter(seat -> seat.generation().equals(present) && seat.hasServedAfter(timeline.parent()))
                        .isPresent();
    }

    private void giveWay(Generation lost, Registers known, Generation winner) {
        boolean kept = environment.storage().keepSuperseded();
        LOG.log(
                Level.ERROR,
                "registers: the history of this cluster has forked, as after a restore of data directories; this"
                        + " member follows {0}, which lacks changes that were confirmed up to {1}. Leases may be lost"
                        + " or granted twice, and counters may repeat values{2}",
                winner,
                lost,
                kept ? "; its state is kept as journal.superseded in data.dir" : "");
        environment.listener().onFork(self, lost);
        floor.onGroupLeft("", known);
        floor.raiseIfDue(winner);
        restart.onFork(environment.ticker().nanoTime());
        recovery.onFork();
    }
}
