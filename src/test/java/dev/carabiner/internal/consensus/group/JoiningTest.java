package dev.carabiner.internal.consensus.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.storage.GenerationTracker;
import dev.carabiner.internal.consensus.voters.OpenContacts;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.ports.ManualTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JoiningTest {
    private final ManualTime time = new ManualTime();
    private final List<String> met = new ArrayList<>();
    private final List<Generation> formed = new ArrayList<>();
    private final List<String> connected = new ArrayList<>(List.of("b"));
    private final List<Packet> sent = new ArrayList<>();
    private final OpenContacts contacts = new OpenContacts() {
        @Override
        public Collection<String> connected() {
            return connected;
        }

        @Override
        public void connect(String id) {
            met.add(id);
        }
    };

    private Joining joining(VoterPlan plan) {
        return new Joining(
                "a",
                plan,
                contacts,
                new OtherMembers("a", contacts, (to, packet) -> {}),
                time,
                (to, packet) -> sent.add(packet),
                start -> formed.add(start.generation()));
    }

    @Test
    void onlyVoter_besideAMemberThatSaysNothing_waits() {
        joining(new VoterPlan(1)).tick(VotingStatus.ELIGIBLE, new GenerationTracker("a"));

        assertThat(formed).isEmpty();
    }

    @Test
    void onlyVoter_besideAMemberThatNeverVotes_beginsAlone() {
        Joining joining = joining(new VoterPlan(1));
        joining.receive("b", new Packet.Fresh(false, 0, List.of(), "", 0), Optional.empty());
        joining.tick(VotingStatus.ELIGIBLE, new GenerationTracker("a"));

        assertThat(formed)
                .singleElement()
                .satisfies(first -> assertThat(first.voters()).containsExactly("a"));
    }

    @Test
    void members_withoutADirectory_doNotHelpToFormAGroup() {
        Joining joining = joining(new VoterPlan(3));
        // The first has the lowest id, so it would get the promise of this member.
        connected.addAll(List.of("0", "dir:1:c", "dir:2:d"));
        connected.forEach(id -> joining.receive(id, new Packet.Fresh(true, 0, List.of(), "", 0), Optional.empty()));

        List.of("b", "dir:1:c").forEach(id -> joining.receive(id, new Packet.Promise(1), Optional.empty()));
        joining.tick(VotingStatus.ELIGIBLE, new GenerationTracker("a"));
        assertThat(sent).hasOnlyElementsOfType(Packet.Fresh.class);

        joining.receive("dir:2:d", new Packet.Promise(1), Optional.empty());
        joining.tick(VotingStatus.ELIGIBLE, new GenerationTracker("a"));
        assertThat(sent).hasAtLeastOneElementOfType(Packet.Proposal.class);
    }

    @Test
    void member_thatHearsTheLastVoterOfALostGroup_formsNoEmptyOne() {
        Joining joining = joining(new VoterPlan(1));
        Generation lost = new Generation("0/g", 1, Generation.withVacant(List.of("dir:1:c"), 3));
        joining.receive("b", new Packet.Fresh(false, 0, List.of(), "", 0), Optional.empty());

        assertThat(joining.onAnnouncement(
                        "dir:1:c",
                        new Packet.Announcement(lost, true, "", VotingStatus.ELIGIBLE, false, true, 1, Map.of())))
                .isFalse();
        joining.tick(VotingStatus.ELIGIBLE, new GenerationTracker("a"));

        assertThat(formed).isEmpty();
        assertThat(joining.lastVoter()).contains("dir:1:c");
    }

    /** Members that all know one address only would not find each other. */
    @Test
    void member_thatHearsOfOthers_connectsToThem() {
        joining(new VoterPlan(3)).receive("b", new Packet.Fresh(true, 0, List.of("a", "c"), "", 0), Optional.empty());

        assertThat(met).containsExactly("c");
    }
}
