package dev.carabiner.internal.consensus.seat;

import dev.carabiner.internal.consensus.packets.RaftMessages;
import dev.carabiner.internal.consensus.packets.Voter;
import dev.carabiner.internal.consensus.storage.SeatState;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.RaftMessage;
import io.microraft.persistence.RestoredRaftState;
import io.microraft.transport.Transport;
import java.util.List;
import java.util.function.BiConsumer;

/** Configures MicroRaft nodes. All durations here are on the {@link SeatClock}. */
final class RaftNodes {
    private RaftNodes() {}

    /** Returns a builder for a follower that resumes with the term, vote and log of a state. */
    static RaftNode.RaftNodeBuilder builder(
            SeatState state, Voter self, LogLimits logLimits, BiConsumer<String, RaftMessage> sender) {
        return RaftNode.newBuilder()
                .setGroupId(state.generation().toString())
                .setRestoredState(restored(state, self))
                .setConfig(RaftConfig.newBuilder()
                        .setLeaderHeartbeatPeriodSecs(1)
                        .setLeaderHeartbeatTimeoutSecs(5)
                        .setLeaderElectionTimeoutMillis(2_000)
                        .setMaxPendingLogEntryCount(logLimits.pending())
                        .setAppendEntriesRequestBatchSize(1_000)
                        .setCommitCountToTakeSnapshot(logLimits.snapshotThreshold())
                        .build())
                .setModelFactory(RaftMessages.MODEL)
                .setTransport(new Transport() {
                    @Override
                    public void send(RaftEndpoint target, RaftMessage message) {
                        sender.accept(((Voter) target).id(), message);
                    }

                    @Override
                    public boolean isReachable(RaftEndpoint endpoint) {
                        return true;
                    }
                });
    }

    private static RestoredRaftState restored(SeatState state, Voter self) {
        List<RaftEndpoint> voters = state.generation().voters().stream()
                .<RaftEndpoint>map(Voter::new)
                .toList();
        return new RestoredRaftState(
                RaftMessages.MODEL
                        .createRaftEndpointPersistentStateBuilder()
                        .setLocalEndpoint(self)
                        .setVoting(true)
                        .build(),
                RaftMessages.MODEL
                        .createRaftGroupMembersViewBuilder()
                        .setLogIndex(0)
                        .setMembers(voters)
                        .setVotingMembers(voters)
                        .build(),
                RaftMessages.MODEL
                        .createRaftTermPersistentStateBuilder()
                        .setTerm(state.term())
                        .setVotedFor(state.vote().isEmpty() ? null : new Voter(state.vote()))
                        .build(),
                null,
                state.entries());
    }
}
