package dev.carabiner.internal.consensus.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.group.QuorumLossPolicy.Decision;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.storage.GenerationTracker;
import dev.carabiner.internal.consensus.voters.OpenContacts;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests a member with a copy of a generation, or with nothing. The generation has no leader, and the
 * addresses of its voters {@code b} and {@code c}, which have no directories, refuse connections.
 */
class QuorumLossPolicyTest {
    private static final Generation GENERATION = new Generation("0/g", 1, List.of("a", "b", "c"));
    private static final long NOW_NANOS = Duration.ofMinutes(1).toNanos();

    private final OpenContacts contacts = new OpenContacts() {
        @Override
        public Collection<String> connected() {
            return List.of("a");
        }

        @Override
        public boolean hasEnded(String id) {
            return !id.equals("a");
        }

        @Override
        public boolean isReplaced(String id) {
            return false;
        }
    };
    private final OtherMembers others = new OtherMembers("d", contacts, (to, packet) -> {});
    private final QuorumLossPolicy policy = new QuorumLossPolicy("d", others);

    private static QuorumLossPolicy.View view(Optional<Packet.Start> copy) {
        return new QuorumLossPolicy.View(GENERATION, copy, Optional.empty(), 0, 0, NOW_NANOS);
    }

    @Test
    void loss_isProvenByVotersThatGiveUpTheirSeats_andNotByRefusals() {
        QuorumLossPolicy.View view = view(Optional.of(new Packet.Start(GENERATION, "", new Registers())));
        assertThat(policy.quorumLostReport(view)).isEmpty();

        List.of("b", "c").forEach(id -> others.onLeft(id, new Packet.Left(GENERATION.group(), 1, true)));

        assertThat(policy.quorumLostReport(view)).isPresent();
    }

    @Test
    void memberWithoutASeat_staysInItsGroupOnlyIfItHearsAVoter() {
        assertThat(policy.decide(view(Optional.empty()))).isEqualTo(Decision.ABANDON);
        GenerationTracker generations = new GenerationTracker("d");
        assertThat(generations.follow(GENERATION)).isTrue();

        others.onAnnouncement(
                "a",
                new Packet.Announcement(GENERATION, true, "", VotingStatus.ELIGIBLE, false, true, 1, Map.of()),
                generations,
                NOW_NANOS);

        assertThat(policy.decide(view(Optional.empty()))).isEqualTo(Decision.STAY);
    }
}
