package dev.carabiner.internal.consensus.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.storage.GenerationTracker;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class OtherMembersTest {
    @Test
    void member_withoutADirectory_isNoCandidate_whateverItAnnounces() {
        OpenContacts contacts = () -> List.of("b", "dir:1:c");
        OtherMembers others = new OtherMembers("a", contacts, (to, packet) -> {});

        contacts.connected().forEach(id -> others.liveness().onAnnounced(id, VotingStatus.ELIGIBLE, true, 0));

        assertThat(others.candidates(0))
                .filteredOn(member -> member.votingStatus() == VotingStatus.ELIGIBLE)
                .extracting(VoterSelection.Candidate::id)
                .containsExactly("dir:1:c");
    }

    @Test
    void news_giveTheNameOfAVoterThatWasNeverMet() {
        OpenContacts contacts = () -> List.of("b");
        OtherMembers others = new OtherMembers("a", contacts, (to, packet) -> {});
        Generation generation = new Generation("1/b", 5, List.of("b", "c", "d"));
        Map<String, String> names = Map.of("c", "node-2");

        others.onAnnouncement(
                "b",
                new Packet.Announcement(generation, true, "", VotingStatus.ELIGIBLE, false, true, 1, names),
                new GenerationTracker("a"),
                0);

        assertThat(others.sameNames().namesOf(List.of("c"))).isEqualTo(names);
    }
}
