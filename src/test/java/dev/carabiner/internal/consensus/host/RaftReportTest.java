package dev.carabiner.internal.consensus.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Warnings;
import dev.carabiner.internal.consensus.group.ConsensusStatus;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.RaftStatus.State;
import dev.carabiner.internal.settings.ParsedOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaftReportTest {
    private static final VoterPlan THREE = new VoterPlan(3);
    private static final VoterPlan ONE = new VoterPlan(1);
    private static final String A = "a@10.0.0.1:5901";
    private static final String B = "b@10.0.0.2:5901";
    private static final String C = "c@10.0.0.3:5901";
    private static final String X = VoterIds.durable("000000000000000a", "x");
    private static final String Y = VoterIds.durable("000000000000000b", "y");
    private static final String Z = VoterIds.durable("000000000000000c", "z");

    private static String name(String life) {
        return VoterIds.nameOf(life)
                .orElseGet(() -> "member-" + Incarnation.of(life).id());
    }

    private static RaftStatus status(VoterPlan plan, List<String> voters, String leader, String... present) {
        Generation generation = new Generation("1000/" + A, 1, voters);
        Optional<String> known = Optional.of(leader).filter(id -> !id.isEmpty());
        return report(
                new ConsensusStatus(
                        Optional.of(generation),
                        known,
                        List.of(present),
                        List.of(),
                        List.of(),
                        List.of(),
                        Map.of(),
                        1,
                        3,
                        0,
                        Optional.empty(),
                        List.of()),
                plan,
                JoinList.SUFFICIENT,
                RaftReportTest::name);
    }

    @Test
    void threeVoters_allHere_surviveOneLoss() {
        RaftStatus status = status(THREE, List.of(A, B, C), A, A, B, C);

        assertThat(status.state()).isEqualTo(State.WHOLE);
        assertThat(status.survives()).isEqualTo(1);
        assertThat(status.group().orElseThrow().voters()).containsExactly("a", "b", "c");
    }

    @Test
    void slowVoter_isNamed_andTheGroupStaysWhole() {
        List<String> voters = List.of(X, Y, Z);
        RaftStatus status = report(
                new ConsensusStatus(
                        Optional.of(new Generation("1000/" + X, 1, voters)),
                        Optional.of(X),
                        voters,
                        List.of(),
                        List.of(Y),
                        List.of(),
                        Map.of(),
                        1,
                        3,
                        0,
                        Optional.empty(),
                        List.of()),
                THREE,
                JoinList.SUFFICIENT,
                RaftReportTest::name);

        assertThat(status.state()).isEqualTo(State.WHOLE);
        assertThat(status.explanation()).endsWith(". The disk of y is slow");
        assertThat(status.group().orElseThrow().names()).containsExactly("x", "y", "z");
        assertThat(status.group().orElseThrow().slow()).containsExactly("y");
    }

    @Test
    void oneOfThree_away_isNamed() {
        RaftStatus status = status(THREE, List.of(A, B, C), A, A, B);

        assertThat(status.state()).isEqualTo(State.DEGRADED);
        assertThat(status.survives()).isZero();
        assertThat(status.explanation()).contains("2 of 3", "10.0.0.3:5901").doesNotContain("10.0.0.2");
    }

    @Test
    void twoOfThree_away_isALoss() {
        assertThat(status(THREE, List.of(A, B, C), "", A).state()).isEqualTo(State.LOST);
        assertThat(status(THREE, List.of(A, B, C), "", A, B).state()).isEqualTo(State.SILENT);
    }

    @Test
    void oneVoterThatIsLeft_isParkedOnlyWhereThreeHaveToBe() {
        assertThat(status(THREE, List.of(A), A, A).state()).isEqualTo(State.PARKED);

        RaftStatus alone = status(ONE, List.of(X), X, X);
        assertThat(alone.state()).isEqualTo(State.WHOLE);
        assertThat(alone.required()).isEqualTo(1);
        assertThat(alone.survives()).isZero();
    }

    @Test
    void forming_forAMemberThatIsNotNamed_saysSo() {
        assertThat(report(
                                new ConsensusStatus(
                                        Optional.empty(),
                                        Optional.empty(),
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        Map.of(),
                                        2,
                                        3,
                                        0,
                                        Optional.empty(),
                                        List.of()),
                                THREE,
                                JoinList.SUFFICIENT,
                                RaftReportTest::name)
                        .explanation())
                .isEqualTo("waiting for 3 members, 2 here");
        assertThat(report(ConsensusStatus.UNKNOWN, THREE, JoinList.WITHOUT_THIS_MEMBER, RaftReportTest::name)
                        .explanation())
                .contains("cluster.join");
    }

    @Test
    void forming_forAMemberWithoutAVote_saysSo() {
        ParsedOptions options = ParsedOptions.defaults().with("cluster.vote", "false");

        RaftStatus status =
                report(ConsensusStatus.UNKNOWN, ONE, JoinList.of(options.cluster(), true), RaftReportTest::name);

        assertThat(status.explanation()).startsWith("waiting for the voters; this member does not vote");
    }

    @ParameterizedTest
    @CsvSource({
        "3, a, false, true",
        "5, 'a,b,c', false, true",
        "3, 'a,b,c', false, false",
        "3, a, true, false",
        "auto, a, false, false"
    })
    void forming_onANetworkWithFewerEntriesThanVoters_asksForAnOperator(
            String raft, String join, boolean loopback, boolean asks) {
        ParsedOptions options =
                ParsedOptions.defaults().with("cluster.raft", raft).with("cluster.join", join);

        RaftStatus status =
                report(ConsensusStatus.UNKNOWN, THREE, JoinList.of(options.cluster(), loopback), RaftReportTest::name);

        assertThat(status.explanation().contains("--form"))
                .as(status.explanation())
                .isEqualTo(asks);
    }

    @Test
    void news_ofALoss_isLoggedOnceAndOfAnElectionNever() throws Exception {
        RaftStatusLog statusLog = new RaftStatusLog();
        RaftStatus whole = status(THREE, List.of(A, B, C), A, A, B, C);
        try (Warnings warnings = Warnings.open()) {
            statusLog.update(whole);
            statusLog.update(status(THREE, List.of(A, B, C), "", A, B));
            statusLog.update(whole);
            assertThat(warnings.with("registers: ")).isEmpty();

            statusLog.update(status(THREE, List.of(A, B, C), "", A));
            statusLog.update(status(THREE, List.of(A, B, C), "", A));
            assertThat(warnings.with("registers: no quorum")).hasSize(1);
        }
    }

    /** What a member without a leader says; an empty list of voters stands for a member without a group. */
    private static RaftStatus lost(List<String> voters, List<String> out, List<String> survivors) {
        return report(
                new ConsensusStatus(
                        voters.isEmpty() ? Optional.empty() : Optional.of(new Generation("1000/" + A, 1, voters)),
                        Optional.empty(),
                        voters.isEmpty() ? List.of() : List.of(A),
                        out,
                        List.of(),
                        List.of(),
                        Map.of(),
                        1,
                        3,
                        0,
                        voters.isEmpty() ? Optional.of(A) : Optional.empty(),
                        survivors),
                THREE,
                JoinList.SUFFICIENT,
                RaftReportTest::name);
    }

    @Test
    void loss_withOneVoterStartedAgain_waitsForTheOtherOnly() {
        assertThat(lost(List.of(A, B, C), List.of(B), List.of()).explanation())
                .contains("The state of 10.0.0.2:5901 is lost. Waiting for 10.0.0.3:5901.")
                .doesNotContain("--begin-anew");
    }

    @Test
    void loss_heardOfByAMemberWithoutAGroup_isNoForming() {
        RaftStatus status = lost(List.of(), List.of(), List.of());

        assertThat(status.state()).isEqualTo(State.LOST);
        assertThat(status.explanation()).contains("member-a").doesNotContain("--begin-anew");
    }

    @Test
    void loss_withSurvivors_endsWithTheCommandForTheFirst_withOrWithoutAGroup() {
        for (List<String> voters : List.of(List.of(A, B, C), List.<String>of())) {
            RaftStatus status = lost(voters, List.of(), List.of(C, A));

            assertThat(status.state()).isEqualTo(State.LOST);
            assertThat(status.survivors()).first().isEqualTo(new RaftStatus.Survivor("c", "member-c"));
            assertThat(status.explanation())
                    .startsWith("waiting for an operator")
                    .endsWith(" carabiner cluster --begin-anew member-c");
        }
    }

    @Test
    void news_ofTheNextStep_isLoggedOnce_byASurvivorAndByAMemberThatHasJustStarted() throws Exception {
        RaftStatusLog survivor = new RaftStatusLog();
        survivor.update(status(THREE, List.of(A, B, C), A, A, B, C));
        survivor.update(lost(List.of(A, B, C), List.of(), List.of()));
        for (RaftStatusLog statusLog : List.of(survivor, new RaftStatusLog())) {
            try (Warnings warnings = Warnings.open()) {
                statusLog.update(lost(List.of(), List.of(), List.of(A)));
                statusLog.update(lost(List.of(), List.of(), List.of(A)));
                assertThat(warnings.with("--begin-anew member-a")).hasSize(1);
            }
        }
    }

    @Test
    void storedVoter_withoutADirectory_isNotDurable() {
        RaftStatus two = status(THREE, List.of(X, Y, A), X, X, Y, A);

        assertThat(two.group().orElseThrow().durable()).containsExactly("x", "y");
        assertThat(two.survives()).isEqualTo(1);
    }

    @Test
    void durableVoter_thatIsAway_isMissingByItsName_andStillCounts() {
        RaftStatus status = status(THREE, List.of(X, Y, A), X, X, A);

        assertThat(status.state()).isEqualTo(State.DEGRADED);
        assertThat(status.group().orElseThrow().missing()).containsExactly("y");
        assertThat(status.explanation()).contains("missing y;");
    }

    @Test
    void onlyVoter_survivesItsRestart() {
        assertThat(status(ONE, List.of(X), X, X).explanation())
                .contains("leases survive its restart, but not the loss of its disk");
    }

    @Test
    void onlyVoter_thatIsAway_isAwaitedWithItsDirectory() {
        RaftStatus status = status(ONE, List.of(X), "");

        assertThat(status.state()).isEqualTo(State.LOST);
        assertThat(status.explanation()).contains("Start or reconnect x with its data directory");
    }

    @Test
    void loss_ofDurableVoters_asksOnlyForTheirStart() {
        assertThat(status(THREE, List.of(X, Y, Z), "", X).explanation())
                .contains("Start or reconnect y, z with their data directories, and service resumes by itself")
                .doesNotContain("--begin-anew", "loses all leases");
    }

    @Test
    void loss_ofADurableVoterAndAnother_asksForTheDirectoryThatExists() {
        assertThat(status(THREE, List.of(X, Y, A), "", X).explanation())
                .contains("Start or reconnect y with its data directory,");
    }

    @Test
    void loss_thatTheDirectoriesCannotEnd_doesNotPromiseThat() {
        assertThat(status(new VoterPlan(5), List.of(X, Y, A, B, C), "", X).explanation())
                .contains("Waiting for 10.0.0.1:5901, 10.0.0.2:5901, 10.0.0.3:5901, y.", "with empty data directories")
                .doesNotContain("on disk");
    }

    @Test
    void loss_ofADirectory_noLongerCountsIt() {
        RaftStatus status = lost(List.of(A, X, Y), List.of(X), List.of());

        assertThat(status.group().orElseThrow().durable()).containsExactly("y");
        assertThat(status.explanation()).contains("The state of x is lost.", "Start or reconnect y with");
    }

    @Test
    void parked_withTheLastVoterAway_waitsForItsDirectory() {
        RaftStatus status = status(THREE, List.of(X), "");

        assertThat(status.state()).isEqualTo(State.PARKED);
        assertThat(status.explanation()).contains("Start or reconnect x with its data directory");
    }

    private static RaftStatus report(
            ConsensusStatus status, VoterPlan plan, JoinList list, UnaryOperator<String> names) {
        return RaftReport.of(
                status,
                plan,
                list,
                names,
                // Y is connected but silent, as a paused member is. No other durable voter has an incarnation.
                id -> id.equals(Y)
                        ? Optional.of(new Incarnation("y", "10.0.0.8:5901"))
                        : Optional.of(id).filter(any -> !VoterIds.isDurable(id)).map(Incarnation::of));
    }

    @Test
    void fiveVoters_whereThreeAreAskedFor_areNotWhole() {
        RaftStatus status = status(THREE, List.of(A, B, C, X, Y), A, A, B, C);

        assertThat(status.state()).isEqualTo(State.DEGRADED);
        assertThat(status.explanation()).contains("3 of 5", "going down to 3");
    }
}
