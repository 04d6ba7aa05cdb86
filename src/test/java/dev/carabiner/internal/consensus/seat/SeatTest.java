package dev.carabiner.internal.consensus.seat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.RaftMessages;
import dev.carabiner.internal.consensus.packets.Voter;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.consensus.storage.SeatState;
import dev.carabiner.internal.ports.ManualTime;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Plays the other voters to one seat, in orders that lead to the faults of MicroRaft. */
class SeatTest {
    private static final Generation GENERATION = new Generation("0/g", 1, List.of("a", "b", "c"));

    private final ManualTime time = new ManualTime();
    private final List<RaftMessage> sent = new ArrayList<>();
    private final List<Long> applied = new ArrayList<>();
    private final Map<Long, OperationResult> answered = new HashMap<>();
    private final Seat seat = seat(GENERATION, false);

    private Seat seat(Generation generation, boolean parked) {
        return seat(generation, parked, LogLimits.DEFAULT);
    }

    private Seat seat(Generation generation, boolean parked, LogLimits logLimits) {
        ConsensusListener listener = new ConsensusListener() {
            @Override
            public void onApplied(String member, Version at, Operation operation, OperationResult answer) {
                applied.add(at.index());
            }
        };
        SeatListener callbacks = new SeatListener() {
            @Override
            public void send(String to, RaftMessage message) {
                sent.add(message);
            }

            @Override
            public void reportNoLeader(String to) {}

            @Override
            public void onResult(long call, OperationResult answer) {
                answered.put(call, answer);
            }

            @Override
            public void onFirstCommit() {}

            @Override
            public void onElected() {}

            @Override
            public void onFailed(Throwable cause) {
                throw new AssertionError(cause);
            }

            @Override
            public void onSealed(Operation.Seal seal, Registers registers) {}

            @Override
            public void onLogFull() {}

            @Override
            public boolean mayVoteFor(String voter, Packet.LogEnd candidate) {
                return true;
            }
        };
        return new Seat(
                new SeatState(new Packet.Start(generation, "", new Registers())),
                "a",
                new ConsensusEnvironment(time, time, new Random(1), logLimits, listener),
                parked,
                callbacks);
    }

    private static LogEntry entry(int term, long index) {
        return entry(term, index, new Operation.NoOp());
    }

    private static LogEntry entry(int term, long index, Operation operation) {
        return RaftMessages.MODEL
                .createLogEntryBuilder()
                .setTerm(term)
                .setIndex(index)
                .setOperation(operation)
                .build();
    }

    /** An append of {@code b}, with this many entries of its term. */
    private static RaftMessage append(int term, int previousTerm, long previousIndex, int entries, long commitIndex) {
        return append(
                term,
                previousTerm,
                previousIndex,
                commitIndex,
                IntStream.rangeClosed(1, entries)
                        .mapToObj(i -> entry(term, previousIndex + i))
                        .toList());
    }

    private static RaftMessage append(
            int term, int previousTerm, long previousIndex, long commitIndex, List<LogEntry> entries) {
        return RaftMessages.MODEL
                .createAppendEntriesRequestBuilder()
                .setGroupId("0/g/1")
                .setSender(new Voter("b"))
                .setTerm(term)
                .setPreviousLogTerm(previousTerm)
                .setPreviousLogIndex(previousIndex)
                .setCommitIndex(commitIndex)
                .setQuerySequenceNumber(0)
                .setFlowControlSequenceNumber(0)
                .setLogEntries(entries)
                .build();
    }

    private static RaftMessage appended(String by, int term, long lastIndex) {
        return appended(by, term, lastIndex, 0);
    }

    private static RaftMessage appended(String by, int term, long lastIndex, long request) {
        return RaftMessages.MODEL
                .createAppendEntriesSuccessResponseBuilder()
                .setGroupId("0/g/1")
                .setSender(new Voter(by))
                .setTerm(term)
                .setLastLogIndex(lastIndex)
                .setQuerySequenceNumber(0)
                .setFlowControlSequenceNumber(request)
                .build();
    }

    private static RaftMessage voted(String by, int term) {
        return RaftMessages.MODEL
                .createVoteResponseBuilder()
                .setGroupId("0/g/1")
                .setSender(new Voter(by))
                .setTerm(term)
                .setGranted(true)
                .build();
    }

    private void isElected(int term) {
        seat.receive("b", RaftMessages.preVoted("0/g/1", new Voter("b"), term, true));
        seat.receive("b", voted("b", term));
        assertThat(seat.isLeader()).isTrue();
    }

    @Test
    void answer_ofAnEarlierTerm_countsForNoEntryThatHasReplacedIt() {
        seat.start("a");
        seat.receive("b", voted("b", 1));
        assertThat(seat.isLeader()).isTrue();
        for (int i = 0; i < 4; i++) {
            seat.propose(new Operation.Write("r", Version.NONE, Buffer.buffer("" + i)), answer -> {});
        }
        // Another leader replaces all entries, and dies.
        seat.receive("b", append(2, 0, 0, 2, 0));
        time.pass(Duration.ofSeconds(2));
        isElected(3);

        seat.receive("c", appended("c", 1, 5));

        assertThat(applied).isEmpty();
        seat.receive("c", appended("c", 3, 3));
        assertThat(applied).containsExactly(1L, 2L, 3L);
    }

    @Test
    void append_thatComesLate_doesNotSetTheCommitIndexBack() {
        seat.start("");
        seat.receive("b", append(1, 0, 0, 5, 5));
        assertThat(applied).hasSize(5);
        sent.clear();

        seat.receive("b", append(1, 1, 2, 0, 6));

        assertThat(sent).singleElement().isInstanceOf(AppendEntriesSuccessResponse.class);
        seat.receive("b", append(1, 1, 5, 1, 6));
        assertThat(applied).hasSize(6);
    }

    @Test
    void follower_thatAppliesItsOwnRequest_answersIt() {
        seat.start("");
        OperationResult written = new OperationResult.Applied(new Version(1, 4), new Version(1, 4), Optional.empty());
        Operation write = new Operation.Write("r", Version.NONE, Buffer.buffer("1"));

        seat.receive("b", append(1, 0, 0, 3, 0));
        seat.receive("b", append(1, 1, 3, 0, List.of(entry(1, 4, new Operation.Requested(0, 7, write)))));
        seat.receive("b", append(1, 1, 4, 0, List.of(entry(1, 5, new Operation.Requested(1, 8, write)))));
        assertThat(applied).as("the leader may not have synced them").isEmpty();

        seat.receive("b", append(1, 1, 5, 0, 5));

        assertThat(applied).containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(answered).containsExactly(Map.entry(7L, written));
    }

    private List<AppendEntriesRequest> appends() {
        return sent.stream()
                .filter(AppendEntriesRequest.class::isInstance)
                .map(AppendEntriesRequest.class::cast)
                .toList();
    }

    private void followersHave(long lastIndex) {
        time.pass(Replication.CATCH_UP_DELAY);
        long request = appends().get(appends().size() - 1).getFlowControlSequenceNumber();
        sent.clear();
        seat.receive("b", appended("b", 1, lastIndex, request));
        seat.receive("c", appended("c", 1, lastIndex, request));
    }

    @Test
    void results_ofOneCommit_whoseCallersProposeAgain_arriveInOrder_withoutNesting() {
        int callers = 200;
        seat.start("a");
        seat.receive("b", voted("b", 1));
        followersHave(1);
        List<Integer> finished = new ArrayList<>();
        IntStream.range(0, callers)
                .forEach(caller -> seat.propose(new Operation.Read("r"), result -> {
                    seat.propose(new Operation.Read("r"), next -> {});
                    finished.add(caller);
                }));

        followersHave(1 + callers);

        assertThat(finished).hasSize(callers).isSorted();
    }

    @Test
    void append_thatWaitsWhenAnotherLeaderReplacesTheLog_neverLeaves() {
        seat.start("a");
        seat.receive("b", voted("b", 1));
        followersHave(1);
        seat.propose(new Operation.Read("r"), answer -> {});
        followersHave(2);
        seat.propose(new Operation.Read("r"), answer -> {});
        sent.clear();

        seat.receive("b", append(2, 1, 2, 2, 0));
        time.pass(Replication.CATCH_UP_DELAY);

        assertThat(appends()).isEmpty();
    }

    @Test
    void leader_whoseFollowerLacksAnEntryThatItAcknowledged_stepsDown() {
        seat.start("a");
        seat.receive("b", voted("b", 1));
        followersHave(1);

        seat.receive(
                "b",
                RaftMessages.MODEL
                        .createAppendEntriesFailureResponseBuilder()
                        .setGroupId("0/g/1")
                        .setSender(new Voter("b"))
                        .setTerm(1)
                        .setExpectedNextIndex(2)
                        .build());

        assertThat(seat.isLeader()).isFalse();
    }

    @Test
    void commit_isToldWithTheNextHeartbeat_andNotByAMessageOfItsOwn() {
        seat.start("a");
        seat.receive("b", voted("b", 1));
        followersHave(1);
        seat.propose(new Operation.Read("r"), answer -> {});
        seat.propose(new Operation.Read("r"), answer -> {});
        followersHave(2);
        followersHave(3);
        assertThat(applied).hasSize(3);
        assertThat(appends()).isEmpty();

        time.pass(Duration.ofMillis(200));

        assertThat(appends())
                .isNotEmpty()
                .allSatisfy(append -> assertThat(append.getCommitIndex()).isEqualTo(3));
    }

    @Test
    void leader_whoseConnectionHasClosed_isNamedOnlyOnceItIsHeardAgain() {
        seat.start("");
        seat.receive("b", append(1, 0, 0, 1, 0));
        assertThat(seat.leader()).hasValue("b");

        seat.onLeaderGone("b");
        assertThat(seat.leader()).isEmpty();

        seat.receive("b", append(1, 1, 1, 0, 0));
        assertThat(seat.leader()).hasValue("b");
    }

    @Test
    void election_beginsSoonAfterTheLeadersConnectionHasClosed_evenIfTheSeatHasMissedALeaderBefore() {
        seat.start("");
        time.pass(Duration.ofSeconds(1));
        seat.receive("b", append(1, 0, 0, 1, 0));
        sent.clear();

        seat.onLeaderGone("b");
        seat.onNoLeaderReport("c");
        time.pass(Duration.ofMillis(300));

        assertThat(sent).hasAtLeastOneElementOfType(PreVoteRequest.class);
    }

    @Test
    void election_beginsWhenTheLeaderFallsSilent_evenIfTheSeatHasMissedItBefore() {
        seat.start("");
        seat.receive("b", append(1, 0, 0, 1, 0));
        time.pass(Duration.ofSeconds(1));
        seat.receive("b", append(1, 1, 1, 0, 1));
        time.pass(Duration.ofSeconds(2));
        sent.clear();

        time.pass(Duration.ofSeconds(2));

        assertThat(sent).hasAtLeastOneElementOfType(PreVoteRequest.class);
    }

    @Test
    void refusal_ofAHigherTerm_isLearntOnlyIfAMajorityHearsNoLeader() {
        seat.start("");
        RaftMessage refusal = RaftMessages.preVoted("0/g/1", new Voter("b"), 7, false);
        time.pass(Duration.ofSeconds(1));

        seat.receive("b", refusal);
        sent.clear();
        seat.receive("b", append(1, 0, 0, 1, 0));
        assertThat(sent).singleElement().isInstanceOf(AppendEntriesSuccessResponse.class);

        time.pass(Duration.ofSeconds(1));
        seat.onNoLeaderReport("b");
        seat.receive("b", refusal);
        time.pass(Duration.ofSeconds(1));
        isElected(8);
    }

    @Test
    void preVotes_thatCross_letTheLowerIdStand() {
        seat.start("");
        crossPreVotes(seat, "b");

        assertThat(sent).hasAtLeastOneElementOfType(VoteRequest.class);
    }

    @Test
    void preVotes_thatCross_letTheHigherIdStandOnlyInItsNextRound() {
        Seat higher = seat(new Generation("0/g", 1, List.of("0", "a", "b")), false);
        higher.start("");
        crossPreVotes(higher, "0");
        assertThat(sent).doesNotHaveAnyElementsOfTypes(VoteRequest.class);

        crossPreVotes(higher, "0");

        assertThat(sent).hasAtLeastOneElementOfType(VoteRequest.class);
    }

    /** The seat and a rival request pre-votes at the same time, and grant them to each other. */
    private void crossPreVotes(Seat own, String rival) {
        time.pass(Duration.ofSeconds(1));
        own.receive(
                rival,
                RaftMessages.MODEL
                        .createPreVoteRequestBuilder()
                        .setGroupId("0/g/1")
                        .setSender(new Voter(rival))
                        .setTerm(1)
                        .build());
        own.receive(rival, RaftMessages.preVoted("0/g/1", new Voter(rival), 1, true));
    }

    @Test
    void append_ofAMemberThatDoesNotVote_isIgnored() {
        Seat withoutB = seat(new Generation("0/g", 1, List.of("a", "c", "d")), false);
        withoutB.start("");

        withoutB.receive("b", append(1, 0, 0, 3, 3));

        assertThat(applied).isEmpty();
    }

    @Test
    void seat_thatHasEnded_saysAndDoesNothingMore() {
        seat.start("");
        seat.receive("b", append(1, 0, 0, 2, 0));
        seat.end();
        sent.clear();

        seat.receive("b", append(1, 1, 2, 1, 3));
        time.pass(Duration.ofSeconds(5));

        assertThat(sent).isEmpty();
        assertThat(applied).isEmpty();
    }

    private static OperationResult propose(Seat seat, Operation operation) {
        List<OperationResult> answers = new ArrayList<>();
        seat.propose(operation, answers::add);
        return answers.isEmpty() ? new OperationResult.Unknown() : answers.get(0);
    }

    @Test
    void firstGeneration_servesOnlyWhenAMajorityKnowsThatItHasBegun() {
        Seat first = seat(new Generation("1/a", 1, List.of("a", "b", "c")), false);
        first.start("a");
        first.receive("b", voted("b", 1));
        assertThat(first.isLeader()).isTrue();
        OperationResult refused = new OperationResult.Refused(OperationResult.Reason.NO_LEADER);

        assertThat(propose(first, new Operation.Read("r"))).isEqualTo(refused);
        first.receive("b", appended("b", 1, 1));
        assertThat(propose(first, new Operation.Read("r"))).isEqualTo(refused);
        first.receive("b", appended("b", 1, 2));

        assertThat(first.isOpen()).isTrue();
        assertThat(propose(first, new Operation.Read("r"))).isEqualTo(new OperationResult.Unknown());
    }

    @Test
    void parkedGeneration_takesNothingButASeal() {
        Seat parked = seat(new Generation("0/g", 1, List.of("a")), true);
        parked.start("a");
        time.pass(Duration.ofSeconds(1));
        assertThat(parked.isLeader()).isTrue();

        assertThat(propose(parked, new Operation.Read("r")))
                .isEqualTo(new OperationResult.Refused(OperationResult.Reason.NO_LEADER));
        assertThat(propose(parked, new Operation.Seal(List.of("a", "b", "c"), "a")))
                .isInstanceOf(OperationResult.Applied.class);
    }

    @Test
    void onlyVoter_whoseLogHasSealedItself_appendsNothingMore() {
        Seat only = seat(new Generation("0/g", 1, List.of("a")), false, new LogLimits(10, 1 << 20, 100));
        only.start("a");
        time.pass(Duration.ofSeconds(1));

        IntStream.range(0, 30).forEach(i -> only.propose(new Operation.Read("r"), answer -> {}));

        assertThat(applied).hasSize(20);
        assertThat(propose(only, new Operation.Read("r")))
                .isEqualTo(new OperationResult.Refused(OperationResult.Reason.SEALED));
    }
}
