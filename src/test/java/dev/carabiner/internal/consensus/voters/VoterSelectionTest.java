package dev.carabiner.internal.consensus.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.voters.VoterSelection.Candidate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VoterSelectionTest {
    private static final VoterPlan THREE = new VoterPlan(3);
    private static final VoterPlan ONE = new VoterPlan(1);

    private static Candidate here(String id, int seconds) {
        return member(id, true, seconds, VotingStatus.ELIGIBLE);
    }

    private static Candidate away(String id, int seconds) {
        return member(id, false, seconds, VotingStatus.ELIGIBLE);
    }

    private static Candidate member(String id, boolean here, int seconds, VotingStatus intent) {
        return new Candidate(id, true, here, Duration.ofSeconds(seconds), intent, Duration.ZERO, Location.UNKNOWN);
    }

    private static Candidate leaves(String id) {
        return member(id, true, 9, VotingStatus.PREPARING_TO_LEAVE);
    }

    private static Candidate goes(String id) {
        return member(id, true, 9, VotingStatus.LEAVING);
    }

    private static Optional<List<String>> next(VoterPlan plan, List<String> voters, Candidate... members) {
        return VoterSelection.next(new Generation("0/g", 1, voters), List.of(members), plan);
    }

    private static Optional<List<String>> next(Candidate... members) {
        return next(THREE, List.of("a", "b", "c"), members);
    }

    @Test
    void voter_thatIsGone_isReplacedByTheOldestMember() {
        assertThat(next(here("a", 9), here("b", 9), away("c", 3), here("d", 4), here("e", 5)))
                .contains(List.of("a", "b", "e"));
    }

    @Test
    void voter_thatIsAwayForAMoment_keepsItsSeat() {
        assertThat(next(here("a", 9), here("b", 9), away("c", 2), here("d", 9))).isEmpty();
        assertThat(next(here("a", 9), here("b", 9), here("c", 9), here("d", 9))).isEmpty();
    }

    @Test
    void voter_thatLeaves_isReplacedAtOnce() {
        assertThat(next(here("a", 9), leaves("b"), here("c", 9), here("d", 9))).contains(List.of("a", "c", "d"));
        assertThat(next(here("a", 9), leaves("b"), here("c", 9))).isEmpty();
    }

    @Test
    void voters_thatLeaveTogether_areReplacedOneAfterTheOther() {
        assertThat(next(here("a", 9), leaves("b"), leaves("c"), here("d", 9), here("e", 9)))
                .contains(List.of("a", "b", "d"));
    }

    @Test
    void newcomers_thatAreTooNewOrLeaveOrOnlyWatch_doNotVote() {
        Candidate watches = member("f", true, 9, VotingStatus.NON_VOTING);
        assertThat(next(here("a", 9), here("b", 9), away("c", 9), here("d", 0), leaves("e"), watches))
                .isEmpty();
    }

    @Test
    void change_withoutAMajorityOfSeatsThatWereHeard_waits() {
        assertThat(next(here("a", 9), away("b", 1), away("c", 9), here("d", 9))).isEmpty();
    }

    @Test
    void voter_thatGoesWithoutASuccessor_leavesItsSeatVacantWhileAMajorityStays() {
        assertThat(next(here("a", 9), goes("b"), here("c", 9))).contains(List.of("a", "c", "vacant-1"));
        assertThat(next(THREE, List.of("a", "c", "vacant-1"), here("a", 9), here("c", 9)))
                .isEmpty();
        assertThat(next(THREE, List.of("a", "c", "vacant-1"), here("a", 9), here("c", 9), here("d", 1)))
                .contains(List.of("a", "c", "d"));
    }

    @Test
    void voter_thatGoesWhileAnotherOneIsSilent_waits() {
        assertThat(next(here("a", 9), away("b", 1), goes("c"))).isEmpty();
        assertThat(next(here("a", 9), away("b", 3), goes("c"))).contains(List.of("a"));
    }

    @Test
    void voters_ofWhomTooFewStay_parkTheRegistersWithOneOfThem() {
        assertThat(next(here("a", 9), goes("b"), goes("c"))).contains(List.of("a"));
        assertThat(next(leaves("a"), goes("b"), goes("c"))).contains(List.of("a"));
        assertThat(next(goes("a"), goes("b"), goes("c"))).isEmpty();
        assertThat(next(THREE, List.of("a"), here("a", 9))).isEmpty();
        assertThat(next(THREE, List.of("a"), here("a", 9), here("b", 1))).contains(List.of("a", "b", "vacant-1"));
    }

    @Test
    void voter_withoutTheSeatThatItShouldHave_getsOneInANewGeneration() {
        Candidate unseated = new Candidate(
                "c", true, true, Duration.ofSeconds(9), VotingStatus.ELIGIBLE, Duration.ofSeconds(1), Location.UNKNOWN);
        assertThat(next(here("a", 9), here("b", 9), unseated)).contains(List.of("a", "b", "c"));
    }

    @Test
    void onlyVoter_keepsItsSeat_evenAsItLeaves() {
        Candidate watcher = member("b", true, 99, VotingStatus.NON_VOTING);

        assertThat(next(ONE, List.of("a"), here("a", 9), watcher)).isEmpty();
        assertThat(next(ONE, List.of("a"), leaves("a"), watcher)).isEmpty();
        assertThat(next(ONE, List.of("a"), goes("a"), watcher)).isEmpty();
    }

    @Test
    void onlyVoter_startedAsOneOfThree_sharesTheSeats() {
        assertThat(next(THREE, List.of("a"), here("a", 9), here("b", 1))).contains(List.of("a", "b", "vacant-1"));
    }

    @Test
    void founder_takesThePlaceOfAnotherMember_whenItHasBeenHereForLongAndAllIsWell() {
        Candidate guest = new Candidate(
                "c", false, true, Duration.ofSeconds(99), VotingStatus.ELIGIBLE, Duration.ZERO, Location.UNKNOWN);

        assertThat(next(here("a", 9), here("b", 9), guest, here("d", 30)))
                .hasValueSatisfying(voters -> assertThat(voters).containsExactly("a", "b", "d"));
        assertThat(next(here("a", 9), here("b", 9), guest, here("d", 29))).isEmpty();
        assertThat(next(here("a", 9), away("b", 1), guest, here("d", 30))).isEmpty();
    }

    private static Candidate at(Candidate member, String name, String host, String zone) {
        return new Candidate(
                member.id(),
                true,
                member.reachable(),
                member.since(),
                member.votingStatus(),
                Duration.ZERO,
                new Location(name, host, zone));
    }

    @Test
    void newcomers_arePreferredByNameThenHostThenZoneThenAge() {
        List<Candidate> members = new ArrayList<>(List.of(
                at(here("a", 9), "one", "h1", "z1"),
                at(here("b", 9), "two", "h2", "z2"),
                at(away("c", 3), "three", "h3", "z3")));

        for (Candidate better : List.of(
                at(here("d", 8), "four", "h1", "z1"),
                at(here("e", 7), "five", "h5", "z1"),
                at(here("f", 6), "six", "h6", "z3"),
                at(here("g", 5), "three", "h3", "z3"))) {
            members.add(better);
            assertThat(next(members.toArray(Candidate[]::new))).contains(List.of("a", "b", better.id()));
        }
    }
}
