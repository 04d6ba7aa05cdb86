package dev.carabiner.internal.consensus.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.voters.OpenContacts;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestartCheckTest {
    private static final Generation PRESENT = new Generation("1/a", 5, List.of("a", "b", "c"));

    private final PacketSender sender = (to, packet) -> {};
    private final OpenContacts contacts = () -> List.of("b", "c");
    private final RestartCheck check = new RestartCheck("a", new OtherMembers("a", contacts, sender), sender, true, 0);

    private static Packet.LogEnd end(int term, long lastIndex) {
        return new Packet.LogEnd(PRESENT.group(), PRESENT.number(), term, 1, lastIndex);
    }

    @Test
    void vote_beforeAllOthersHaveAnswered_waitsTenSeconds() {
        check.onLogEnd("b", end(1, 9), 0);

        assertThat(check.mayVoteFor(PRESENT, "b", end(2, 9), RestartCheck.TIMEOUT.toNanos() - 1))
                .isFalse();
        assertThat(check.mayVoteFor(PRESENT, "b", end(2, 9), RestartCheck.TIMEOUT.toNanos()))
                .isTrue();
    }

    @Test
    void vote_goesOnlyToTheLongestLog() {
        check.onLogEnd("b", end(1, 8), 0);
        check.onLogEnd("c", end(1, 9), 0);

        assertThat(check.mayVoteFor(PRESENT, "b", end(2, 8), 0)).isFalse();
        assertThat(check.mayVoteFor(PRESENT, "c", end(2, 9), 0)).isTrue();
    }

    @Test
    void vote_inATermThatAnotherVoterHasReached_isRefused() {
        check.onLogEnd("b", end(1, 9), 0);
        check.onLogEnd("c", end(2, 9), 0);

        assertThat(check.mayVoteFor(PRESENT, "b", end(2, 9), 0)).isFalse();
        assertThat(check.mayVoteFor(PRESENT, "b", end(3, 9), 0)).isTrue();
        assertThat(check.mayVoteFor(PRESENT, "c", end(2, 9), 0))
                .as("the term of the candidate itself")
                .isTrue();
    }
}
