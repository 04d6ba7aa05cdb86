package dev.carabiner.internal.consensus.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.calls.PendingOperations;
import dev.carabiner.internal.consensus.calls.TokenFloor;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Tokens;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.consensus.storage.GenerationTracker;
import dev.carabiner.internal.consensus.voters.OpenContacts;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.ports.ManualTime;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ForkCheckTest {
    private static final Generation PRESENT = new Generation("1/a", 5, List.of("a", "b", "c"));
    private static final Generation NEXT = new Generation("1/a", 6, PRESENT.voters());
    private static final Packet.LogEnd CANDIDATE = new Packet.LogEnd("1/a", 6, 2, 1, 9);

    /** Journals of format 5 have no timelines, so only the floor shows their forks. */
    @Test
    void floor_thatFalls_isAForkAndRestrictsVotes() {
        assertThat(mayVoteAfter(100, 100)).isTrue();
        assertThat(mayVoteAfter(100, 99)).isFalse();
    }

    private static boolean mayVoteAfter(long knownFloor, long downloadedFloor) {
        ManualTime time = new ManualTime();
        PacketSender sender = (to, packet) -> {};
        OpenContacts contacts = () -> List.of("b", "c");
        var environment = new ConsensusEnvironment(time, time, new Random(1), LogLimits.DEFAULT);
        var restart = new RestartCheck("a", new OtherMembers("a", contacts, sender), sender, false, 0);
        var floor =
                new TokenFloor(new PendingOperations(time, (id, operation) -> Optional.of("b"), 0), Tokens.NONE, time);
        var recovery = new OutageRecovery(new VoterPlan(3), environment, floor);
        var generations = new GenerationTracker("a");
        assertThat(generations.follow(PRESENT)).isTrue();

        new ForkCheck("a", environment, generations, floor, restart, recovery)
                .onDownloaded(new Packet.Start(NEXT, "", withFloor(downloadedFloor)), withFloor(knownFloor));
        return restart.mayVoteFor(NEXT, "b", CANDIDATE, time.nanoTime());
    }

    private static Registers withFloor(long floor) {
        Registers registers = new Registers();
        registers.raise(Version.NONE, Tokens.NONE, floor, false);
        return registers;
    }
}
