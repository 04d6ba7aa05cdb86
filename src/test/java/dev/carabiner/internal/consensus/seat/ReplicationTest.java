package dev.carabiner.internal.consensus.seat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.RaftLogEntry;
import dev.carabiner.internal.consensus.packets.RaftMessages;
import dev.carabiner.internal.consensus.packets.Voter;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.consensus.storage.SeatState;
import dev.carabiner.internal.consensus.storage.Storage;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.ManualTime;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Plays MicroRaft to the replication of leader {@code a}, whose followers have three entries. */
class ReplicationTest {
    private static final Operation READ = new Operation.Read("r");

    private final ManualTime time = new ManualTime();
    private final List<String> sent = new ArrayList<>();
    private long applied;
    private Duration toQuorum = Duration.ZERO;
    private final SeatLog log = new SeatLog(
            new SeatState(new Packet.Start(new Generation("0/g", 1, List.of("a")), "", new Registers())),
            Storage.NONE,
            () -> applied);

    /** Begins to lead. The first of the followers answers first. */
    private Replication leading(String... followers) {
        List<String> voters = new ArrayList<>(List.of(followers));
        voters.add(0, "a");
        Replication replication = new Replication(
                new Generation("0/g", 1, voters),
                log,
                new ConsensusEnvironment(time, time, new Random(1), LogLimits.DEFAULT),
                () -> toQuorum,
                (to, append) -> sent.add(to
                        + ((AppendEntriesRequest) append)
                                .getLogEntries().stream()
                                        .map(LogEntry::getIndex)
                                        .toList()));
        add(READ);
        add(READ);
        add(READ);
        for (String follower : followers) {
            replication.offer(follower, appendAfter(0));
            replication.onAcknowledged(follower, 3);
            applied = 3;
        }
        sent.clear();
        return replication;
    }

    private void add(Operation operation) {
        log.persistLogEntries(List.of(
                new RaftLogEntry().setTerm(1).setIndex(log.lastIndex() + 1).setOperation(operation)));
    }

    private AppendEntriesRequest appendAfter(long index) {
        return RaftMessages.MODEL
                .createAppendEntriesRequestBuilder()
                .setGroupId("0/g/1")
                .setSender(new Voter("a"))
                .setTerm(1)
                .setPreviousLogTerm(log.termAt(index))
                .setPreviousLogIndex(index)
                .setFlowControlSequenceNumber(1)
                .setLogEntries(List.copyOf(log.after(index)))
                .build();
    }

    /** @param idle the followers whose last append is answered, so that MicroRaft sends another */
    private void propose(Replication replication, Operation operation, String... idle) {
        replication.onPropose(operation);
        add(operation);
        for (String follower : idle) {
            replication.offer(follower, appendAfter(log.lastIndex() - 1));
        }
    }

    private List<String> sentWithin(Duration duration) {
        time.pass(duration);
        List<String> all = List.copyOf(sent);
        sent.clear();
        return all;
    }

    @Test
    void entries_ofOneTurn_leaveTogetherForOneFollowerAndLaterForTheOther() {
        Replication replication = leading("b", "c");
        propose(replication, READ, "b", "c");
        propose(replication, READ);

        assertThat(sentWithin(Duration.ZERO)).containsExactly("b[4, 5]");
        assertThat(sentWithin(Replication.CATCH_UP_DELAY)).containsExactly("c[4, 5]");
    }

    @Test
    void entries_waitWhileACommitIsInFlight() {
        Replication replication = leading("b", "c");
        propose(replication, READ, "b", "c");
        assertThat(sentWithin(Duration.ZERO)).containsExactly("b[4]");

        propose(replication, READ);
        assertThat(sentWithin(Duration.ofMillis(1))).isEmpty();

        replication.onAcknowledged("b", 4);
        applied = 4;
        replication.offer("b", appendAfter(4));
        propose(replication, READ);
        assertThat(sentWithin(Duration.ZERO)).containsExactly("b[5, 6]");
    }

    @Test
    void entries_reachTheOtherFollowerLateIfTheyAreCommitted() {
        Replication replication = leading("b", "c");
        propose(replication, READ, "b", "c");
        assertThat(sentWithin(Duration.ZERO)).containsExactly("b[4]");
        replication.onAcknowledged("b", 4);
        applied = 4;

        assertThat(sentWithin(Replication.LAG_LIMIT.minusMillis(1))).isEmpty();
        assertThat(sentWithin(Duration.ofMillis(1))).containsExactly("c[4]");
    }

    @Test
    void follower_thatLacksManyEntries_getsThemWithTheNextCommit() {
        Replication replication = leading("b", "c");
        propose(replication, READ, "b", "c");
        for (int i = 1; i < Replication.HELD_LIMIT; i++) {
            propose(replication, READ);
        }

        assertThat(sentWithin(Duration.ZERO)).singleElement().asString().startsWith("b[4, ");

        replication.onAcknowledged("b", log.lastIndex());
        applied = log.lastIndex();
        propose(replication, READ);

        assertThat(sentWithin(Duration.ZERO)).singleElement().asString().startsWith("c[4, ");
    }

    @Test
    void follower_thatFallsSilent_delaysOneCommitOnly() {
        Replication replication = leading("b", "c");
        propose(replication, READ, "b", "c");
        assertThat(sentWithin(Replication.CATCH_UP_DELAY)).containsExactly("b[4]", "c[4]");
        replication.onAcknowledged("c", 4);
        applied = 4;

        propose(replication, READ, "c");
        assertThat(sentWithin(Duration.ZERO)).containsExactly("c[5]");
    }

    @Test
    void entry_ofFiveVoters_goesToAllAtOnce() {
        propose(leading("b", "c", "d", "e"), READ, "b", "c", "d", "e");

        assertThat(sentWithin(Duration.ZERO)).containsExactly("b[4]", "c[4]", "d[4]", "e[4]");
    }

    @Test
    void finish_sendsTheSealToAFollowerThatWasBusy() {
        Replication replication = leading("b", "c");
        propose(replication, new Operation.Write("r", Version.NONE, Buffer.buffer(new byte[1 << 20])));
        propose(replication, new Operation.Seal(List.of("a", "b", "c"), "a"), "c");
        assertThat(sentWithin(Duration.ZERO)).containsExactly("c[5]");
        applied = 5;

        replication.sendRemainingLog();
        assertThat(sent).containsExactly("b[4]", "b[5]", "c[]");
    }

    @Test
    void entry_thatWasPacked_hasTheSameOperation() {
        Operation old =
                new Operation.Requested(1, 9, new Operation.Extend("r", new Version(3, 4), Buffer.buffer("more")));
        add(old);
        for (int i = 0; i < SeatLog.RECENT_LIMIT; i++) {
            add(READ);
        }

        assertThat(log.after(0).get(0).getOperation()).isEqualTo(old).isNotSameAs(old);
    }

    @Test
    void entries_forAFarQuorum_doNotWaitForEarlierOnes_unlessItIsSilent() {
        toQuorum = Distances.FAR;
        Replication replication = leading("b", "c");
        propose(replication, READ, "b", "c");
        assertThat(sentWithin(Duration.ZERO)).containsExactly("b[4]", "c[4]");

        propose(replication, READ);
        assertThat(sentWithin(toQuorum.multipliedBy(3))).containsExactly("b[5]", "c[5]");

        propose(replication, READ);
        assertThat(sentWithin(Duration.ZERO)).isEmpty();
    }

    @Test
    void lastAppend_isRepeatedOnlyIfMicroRaftIsLate() {
        Replication replication = leading("b", "c");
        replication.offer("b", appendAfter(3));
        assertThat(sentWithin(Seat.ELECTION_TIMEOUT)).containsExactly("b[]");

        replication.repeatIfLate("b");
        assertThat(sentWithin(Duration.ofMillis(1))).isEmpty();
        replication.repeatIfLate("b");
        replication.repeatIfLate("b");

        assertThat(sent).containsExactly("b[]");
    }
}
