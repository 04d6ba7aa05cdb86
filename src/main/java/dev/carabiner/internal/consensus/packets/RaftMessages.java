package dev.carabiner.internal.consensus.packets;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationCodec;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes and reads the messages of MicroRaft: those for elections and replication. The others are
 * never sent.
 */
public final class RaftMessages {
    public static final RaftModelFactory MODEL = new DefaultRaftModelFactory() {
        @Override
        public LogEntry.LogEntryBuilder createLogEntryBuilder() {
            return new RaftLogEntry();
        }
    };

    private static final int APPEND = 1;
    private static final int APPENDED = 2;
    private static final int NOT_APPENDED = 3;
    private static final int PRE_VOTE = 4;
    private static final int PRE_VOTED = 5;
    private static final int VOTE = 6;
    private static final int VOTED = 7;

    private RaftMessages() {}

    static void write(BinaryWriter out, RaftMessage message) {
        switch (message) {
            case AppendEntriesRequest append -> {
                out.tag(APPEND).number(append.getTerm());
                out.number(append.getPreviousLogTerm()).number(append.getPreviousLogIndex());
                out.number(append.getCommitIndex()).number(append.getFlowControlSequenceNumber());
                int bytes = 0;
                for (LogEntry entry : append.getLogEntries()) {
                    bytes += RaftLogEntry.bytes(entry);
                }
                out.reserve(bytes);
                out.list(append.getLogEntries(), (to, entry) -> {
                    to.number(entry.getTerm());
                    OperationCodec.write(to, (Operation) entry.getOperation());
                });
            }
            case AppendEntriesSuccessResponse appended -> {
                out.tag(APPENDED).number(appended.getTerm());
                out.number(appended.getLastLogIndex()).number(appended.getFlowControlSequenceNumber());
            }
            case AppendEntriesFailureResponse refused -> {
                out.tag(NOT_APPENDED).number(refused.getTerm());
                out.number(refused.getExpectedNextIndex()).number(refused.getFlowControlSequenceNumber());
            }
            case PreVoteRequest vote -> {
                out.tag(PRE_VOTE).number(vote.getTerm());
                out.number(vote.getLastLogTerm()).number(vote.getLastLogIndex());
            }
            case PreVoteResponse voted ->
                out.tag(PRE_VOTED).number(voted.getTerm()).flag(voted.isGranted());
            case VoteRequest vote -> {
                out.tag(VOTE).number(vote.getTerm());
                out.number(vote.getLastLogTerm()).number(vote.getLastLogIndex()).flag(vote.isSticky());
            }
            case VoteResponse voted -> out.tag(VOTED).number(voted.getTerm()).flag(voted.isGranted());
            default ->
                throw new IllegalArgumentException("message: "
                        + message.getClass().getSimpleName() + " (expected: one of elections or replication)");
        }
    }

    static RaftMessage read(BinaryReader in, String group, Voter sender) {
        int kind = in.tag();
        int term = in.smallNumber();
        return switch (kind) {
            case APPEND -> append(in, group, sender, term);
            case APPENDED ->
                MODEL.createAppendEntriesSuccessResponseBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogIndex(index(in))
                        .setQuerySequenceNumber(0)
                        .setFlowControlSequenceNumber(in.number())
                        .build();
            case NOT_APPENDED ->
                MODEL.createAppendEntriesFailureResponseBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setExpectedNextIndex(index(in))
                        .setQuerySequenceNumber(0)
                        .setFlowControlSequenceNumber(in.number())
                        .build();
            case PRE_VOTE ->
                MODEL.createPreVoteRequestBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogTerm(in.smallNumber())
                        .setLastLogIndex(index(in))
                        .build();
            case PRE_VOTED -> preVoted(group, sender, term, in.flag());
            case VOTE -> vote(group, sender, term, in.smallNumber(), index(in), in.flag());
            case VOTED ->
                MODEL.createVoteResponseBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setGranted(in.flag())
                        .build();
            default -> throw new IllegalArgumentException("Raft message of kind " + kind + " (expected: 1 to 7)");
        };
    }

    /** Returns a copy of the request with as many of its entries as fit, one at least. */
    public static AppendEntriesRequest cut(AppendEntriesRequest append, int maxBytes) {
        int bytes = 0;
        List<LogEntry> fitting = new ArrayList<>();
        for (LogEntry entry : append.getLogEntries()) {
            bytes += RaftLogEntry.bytes(entry);
            if (bytes > maxBytes && !fitting.isEmpty()) {
                break;
            }
            fitting.add(entry);
        }
        return builder(append).setLogEntries(fitting).build();
    }

    /** Returns the refusal as a response to the append that starts at this index. */
    public static RaftMessage withExpectedIndex(AppendEntriesFailureResponse refusal, long nextIndex) {
        return MODEL.createAppendEntriesFailureResponseBuilder()
                .setGroupId(refusal.getGroupId())
                .setSender(refusal.getSender())
                .setTerm(refusal.getTerm())
                .setExpectedNextIndex(nextIndex)
                .setQuerySequenceNumber(refusal.getQuerySequenceNumber())
                .setFlowControlSequenceNumber(refusal.getFlowControlSequenceNumber())
                .build();
    }

    /** Returns the log end of the candidate in a vote or pre-vote request; else empty. */
    public static Optional<Packet.LogEnd> candidacy(Generation in, RaftMessage message) {
        if (message instanceof PreVoteRequest vote) {
            // A pre-vote binds nobody, so its term does not matter.
            return Optional.of(new Packet.LogEnd(
                    in.group(), in.number(), Integer.MAX_VALUE, vote.getLastLogTerm(), vote.getLastLogIndex()));
        }
        return message instanceof VoteRequest vote
                ? Optional.of(new Packet.LogEnd(
                        in.group(), in.number(), vote.getTerm(), vote.getLastLogTerm(), vote.getLastLogIndex()))
                : Optional.empty();
    }

    /** Returns a builder for a copy of the request. */
    public static AppendEntriesRequest.AppendEntriesRequestBuilder builder(AppendEntriesRequest template) {
        return MODEL.createAppendEntriesRequestBuilder()
                .setGroupId(template.getGroupId())
                .setSender(template.getSender())
                .setTerm(template.getTerm())
                .setPreviousLogTerm(template.getPreviousLogTerm())
                .setPreviousLogIndex(template.getPreviousLogIndex())
                .setCommitIndex(template.getCommitIndex())
                .setQuerySequenceNumber(template.getQuerySequenceNumber())
                .setFlowControlSequenceNumber(template.getFlowControlSequenceNumber())
                .setLogEntries(template.getLogEntries());
    }

    private static RaftMessage append(BinaryReader in, String group, Voter sender, int term) {
        int previousTerm = in.smallNumber();
        long previousIndex = index(in);
        long commitIndex = index(in);
        long flowControl = in.number();
        long[] index = {previousIndex};
        return MODEL.createAppendEntriesRequestBuilder()
                .setGroupId(group)
                .setSender(sender)
                .setTerm(term)
                .setPreviousLogTerm(previousTerm)
                .setPreviousLogIndex(previousIndex)
                .setCommitIndex(commitIndex)
                .setQuerySequenceNumber(0)
                .setFlowControlSequenceNumber(flowControl)
                .setLogEntries(in.list(from -> entry(from.smallNumber(), ++index[0], OperationCodec.read(from))))
                .build();
    }

    public static LogEntry entry(int term, long index, Operation operation) {
        return MODEL.createLogEntryBuilder()
                .setTerm(term)
                .setIndex(index)
                .setOperation(operation)
                .build();
    }

    private static long index(BinaryReader in) {
        long index = in.number();
        if (index < 0) {
            throw new IllegalArgumentException("index: " + index + " (expected: 0 or more)");
        }
        return index;
    }

    public static RaftMessage preVoted(String group, Voter sender, int term, boolean granted) {
        return MODEL.createPreVoteResponseBuilder()
                .setGroupId(group)
                .setSender(sender)
                .setTerm(term)
                .setGranted(granted)
                .build();
    }

    public static RaftMessage vote(
            String group, Voter sender, int term, int lastLogTerm, long lastLogIndex, boolean sticky) {
        return MODEL.createVoteRequestBuilder()
                .setGroupId(group)
                .setSender(sender)
                .setTerm(term)
                .setLastLogTerm(lastLogTerm)
                .setLastLogIndex(lastLogIndex)
                .setSticky(sticky)
                .build();
    }
}
