package dev.carabiner.internal.consensus.seat;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.RaftMessages;
import dev.carabiner.internal.consensus.packets.Voter;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationCodec;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.storage.SeatState;
import dev.carabiner.internal.ports.Timers;
import io.microraft.RaftNode;
import io.microraft.RaftRole;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.NotLeaderException;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The Raft node of this member in one generation: a wrapper around one MicroRaft node. Used on the
 * coordination context. The package documentation traces a commit and an election.
 *
 * <p>It works around a fault of MicroRaft 0.9: a node ignores the higher term in a refused pre-vote,
 * so two of three voters can wait for each other for ever. The seat then hands MicroRaft a vote request
 * that no voter can grant, and MicroRaft adopts its term. A higher term also deposes a working leader,
 * so the seat does this only if a majority of the voters reports no leader.
 *
 * <p>{@link ElectionTiming} says when the seat stands for election. A preferred leader stands at
 * once: its seat hands MicroRaft granted pre-votes in the names of other voters.
 *
 * <p>A leader's appends do not wait for its disk. Every other Raft message, and every result of an
 * applied entry, waits until the {@code Storage} has synced the state on which it depends.
 */
public final class Seat {
    static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(100);

    /** How long a follower waits for its leader, on the {@link SeatClock}, which may run slowly. */
    public static final Duration ELECTION_TIMEOUT = Duration.ofMillis(500);

    /** How many bytes of operations may be in flight. */
    private static final long PENDING_BYTES_LIMIT = 32 << 20;

    private final Generation generation;
    private final Voter self;
    private final ElectionTiming timing;
    private final SeatExecutor executor;
    private final Timers timers;
    private final boolean parked;
    private final SeatListener listener;
    private final RaftNode node;
    private final RegisterStateMachine stateMachine;
    private final SeatLog log;
    private final Replication replication;

    private long pendingBytes;
    private boolean preferred;
    /** Whether this seat has been the leader, and has granted no vote since. */
    private boolean ledLast;
    /** The last term in which this seat was the leader. */
    private int ledTerm;
    /** The index of the first entry of that term. */
    private long ledIndex;

    private boolean forcingTerm;
    private boolean sealing;
    private boolean ended;

    /**
     * @param parked whether the generation has too few voters to serve. The seat then accepts only
     *     internal operations
     */
    public Seat(SeatState state, String self, ConsensusEnvironment environment, boolean parked, SeatListener listener) {
        LogLimits logLimits = environment.logLimits();
        this.generation = state.generation();
        this.self = new Voter(self);
        this.parked = parked;
        this.listener = listener;
        this.timers = environment.timers();
        this.timing = new ElectionTiming(state, environment, listener, this::needsLeader);
        this.executor = new SeatExecutor(timers, timing.clock());
        int voterIndex = generation.voters().indexOf(self);
        this.stateMachine = new RegisterStateMachine(
                generation,
                state.start().registers(),
                logLimits,
                environment.tokens(),
                this::onStateMachineEvent,
                (at, entry, result) -> {
                    environment.listener().onApplied(self, at, entry.unwrapped(), result);
                    if (entry instanceof Operation.Requested own && own.voter() == voterIndex) {
                        afterStored(at.index(), () -> listener.onResult(own.call(), result));
                    }
                });
        this.log = new SeatLog(state, environment.storage(), stateMachine::lastApplied);
        this.replication = new Replication(generation, log, environment, listener::roundTrip, listener::send);
        this.node = RaftNodes.builder(state, this.self, logLimits, this::onOutgoing)
                .setExecutor(executor)
                .setStateMachine(stateMachine)
                .setStore(log)
                .setRandom(timing.jitter())
                .setClock(timing.clock())
                .setRaftNodeReportListener(report -> {
                    int term = report.getTerm().getTerm();
                    if (report.getRole() != RaftRole.LEADER) {
                        replication.reset();
                    } else if (term != ledTerm) {
                        ledTerm = term;
                        ledLast = true;
                        environment.listener().onElected(self, generation, term);
                        executor.whenIdle(() -> {
                            ledIndex = log.lastIndex();
                            listener.onElected();
                        });
                    }
                })
                .build();
    }

    public Generation generation() {
        return generation;
    }

    /**
     * Starts the Raft node as a follower.
     *
     * @param preferredLeader the preferred leader; empty if there is none. It does not wait for pre-votes,
     *     and the other voters delay their own pre-votes by two heartbeats and the time for its syncs
     */
    public void start(String preferredLeader) {
        recordLeaderContact();
        timing.updateDiskTimeout(isLeader(), log.lastIndex());
        preferred = preferredLeader.equals(self.id());
        if (!preferred && !preferredLeader.isEmpty()) {
            timing.yieldToPreferredLeader();
        }
        var _ = node.start();
        if (preferred && generation.voters().size() > 1) {
            // Grant the pre-votes locally: the seal or the forming has already chosen this voter.
            others().limit(generation.majority() - 1L)
                    .forEach(voter -> node.handle(RaftMessages.preVoted(
                            generation.toString(), voter, node.getTerm().getTerm() + 1, true)));
        }
        tick();
    }

    private Stream<Voter> others() {
        return generation.voters().stream().map(Voter::new).filter(voter -> !voter.equals(self));
    }

    private void onOutgoing(String to, RaftMessage message) {
        if (message instanceof VoteRequest && isBlockedVote(message)) {
            // Step down. Otherwise this candidate would raise its term with each withheld request,
            // beyond the term of a candidate with a longer log.
            executor.whenIdle(() -> forceTerm(message.getTerm() + 1));
        }
        if (ended || forcingTerm || Generation.isVacant(to) || isBlockedVote(message)) {
            return;
        }
        if (message instanceof PreVoteRequest) {
            timing.onPreVoteRequested();
            if (awaitsFounder() || timing.tryDelayPreVote(to, message)) {
                return;
            }
        }
        if (message instanceof VoteResponse vote && vote.isGranted()) {
            ledLast = false;
            timing.yieldToCandidate();
        } else if (message instanceof PreVoteResponse preVote && preVote.isGranted()) {
            timing.onPreVoteGranted(self.id(), to);
            timing.yieldToCandidate();
        } else if (message instanceof PreVoteResponse && !ledLast) {
            timing.stopYielding(); // The voter with precedence cannot win here, as with a shorter log.
        }
        if (message instanceof AppendEntriesRequest append) {
            replication.offer(to, append);
        } else {
            log.afterStored(() -> listener.send(to, message));
        }
    }

    private boolean isBlockedVote(RaftMessage message) {
        return RaftMessages.candidacy(generation, message)
                .filter(end -> !listener.mayVoteFor(((Voter) message.getSender()).id(), end))
                .isPresent();
    }

    /**
     * Runs a task when an entry is synced and MicroRaft is idle. Being applied does not imply this:
     * a single voter applies an entry before its sync.
     */
    private void afterStored(long index, Runnable task) {
        log.afterStored(index, () -> executor.whenIdle(task));
    }

    private boolean awaitsFounder() {
        return generation.isFirst() && !preferred && stateMachine.lastApplied() == 0 && !mayHaveServed();
    }

    private boolean needsLeader() {
        return !ended && leader().isEmpty();
    }

    /** Receives a Raft message from another seat of the same generation. */
    public void receive(String from, RaftMessage message) {
        if (message instanceof AppendEntriesSuccessResponse appended) {
            // MicroRaft counts the leader toward the majority, so the leader must sync first.
            log.afterStored(appended.getLastLogIndex(), () -> handle(from, message));
        } else if (!isBlockedVote(message)) {
            handle(from, message);
        }
    }

    private void handle(String from, RaftMessage message) {
        if (ended || !generation.voters().contains(from) || from.equals(self.id())) {
            return;
        }
        int term = node.getTerm().getTerm();
        if (isResponse(message) && message.getTerm() < term) {
            return; // Replication must not count it either.
        }
        if (message instanceof PreVoteResponse late && late.isGranted() && late.getTerm() == term) {
            return; // That pre-vote was for the election that has now begun.
        }
        if (message instanceof PreVoteResponse preVote && preVote.isGranted() && timing.trySitOut()) {
            return;
        }
        if (message instanceof PreVoteResponse refusal && !refusal.isGranted() && refusal.getTerm() > term + 1) {
            forceTermIfLeaderless(refusal.getTerm());
            return;
        }
        if (message instanceof AppendEntriesRequest append) {
            if (append.getTerm() >= term) {
                recordLeaderContact();
            }
            node.handle(append);
        } else if (message instanceof AppendEntriesFailureResponse refusal) {
            if (refusal.getTerm() == term && replication.hasLostEntries(from, refusal)) {
                forceTerm(term + 1); // Step down: only a new leader resends acknowledged entries.
            } else {
                node.handle(replication.onRejected(from, refusal));
            }
        } else {
            if (message instanceof AppendEntriesSuccessResponse appended) {
                replication.onAcknowledged(from, appended.getLastLogIndex());
            }
            node.handle(message);
        }
    }

    private static boolean isResponse(RaftMessage message) {
        return message instanceof AppendEntriesSuccessResponse
                || message instanceof AppendEntriesFailureResponse
                || message instanceof VoteResponse
                || message instanceof PreVoteResponse;
    }

    private void recordLeaderContact() {
        timing.onLeaderContact(node.getTerm().getTerm());
    }

    /** Records that another voter has received nothing from a leader for an election timeout. */
    public void onNoLeaderReport(String from) {
        timing.onNoLeaderReport(from);
    }

    /**
     * Gives up the lead, and lets the other voters stand first. A seal could name the successor, but
     * would have to wait for this member's disk.
     */
    public void stepDown() {
        // Give all followers the same log, or only the one with the longest could win the election.
        replication.sendRemainingLog();
        forceTerm(node.getTerm().getTerm() + 1);
        timing.yieldToAll();
    }

    /**
     * Handles a peer that has closed its connection, or announces that it knows no leader. If the peer
     * was the leader, this seat skips the election timeout. The remaining voters start their elections
     * one after the other, to avoid a split vote. If the leader still runs, the voters that are
     * connected to it refuse the pre-vote.
     */
    public void onLeaderGone(String peer) {
        if (!ended && leader().filter(peer::equals).isPresent()) {
            List<String> rest = listener.bestFirst(
                    generation.members().filter(id -> !id.equals(peer)).toList());
            timing.onLeaderGone(rest.indexOf(self.id()));
            reportNoLeader();
        }
    }

    /** Handles a voter that does not know that this seat leads, as after a pause. */
    public void onStrayFollower(String voter) {
        if (!ended && isLeader()) {
            replication.repeatIfLate(voter);
        }
    }

    private void tick() {
        if (ended) {
            return;
        }
        timers.within(HEARTBEAT_INTERVAL, this::tick);
        executor.execute(() -> {});
        timing.updateDiskTimeout(isLeader(), log.lastIndex());
        if (isLeader()) {
            recordLeaderContact();
        } else if (timing.hasTimedOut()) {
            reportNoLeader();
        }
    }

    private void reportNoLeader() {
        others().map(Voter::id).filter(id -> !Generation.isVacant(id)).forEach(listener::reportNoLeader);
    }

    /** Forces a later term, if a majority that includes this seat reports no leader. */
    private void forceTermIfLeaderless(int term) {
        if (!isLeader() && timing.hasMajorityTimedOut()) {
            forceTerm(term);
        }
    }

    private void forceTerm(int term) {
        forcingTerm = true;
        // Every log, even an empty one, is more up to date than a last term of -1: no vote is
        // granted.
        node.handle(
                RaftMessages.vote(generation.toString(), others().findFirst().orElseThrow(), term, -1, 0, false));
        forcingTerm = false;
    }

    public boolean isLeader() {
        return self.equals(node.getTerm().getLeaderEndpoint());
    }

    /** Whether this seat leads and has committed an entry of its term, and so all earlier ones. */
    public boolean isConfirmedLeader() {
        return isLeader() && stateMachine.lastApplied() >= ledIndex;
    }

    /** Whether this seat has applied an entry of the current term, and so all earlier commits. */
    public boolean hasCaughtUp() {
        return log.lastApplied() > 0
                && log.termAt(log.lastApplied()) == node.getTerm().getTerm();
    }

    /** Whether a follower of this leader lacks no more entries than replication holds back. */
    public boolean isUpToDate(String follower) {
        return replication.isUpToDate(follower);
    }

    /** Whether the applied seal is of the present term, and not one that a later leader found in its log. */
    public boolean isSealedInThisTerm() {
        return log.termAt(stateMachine.sealIndex()) == node.getTerm().getTerm();
    }

    /** Returns the leader of the generation, as far as this seat knows; empty if there is none. */
    public Optional<String> leader() {
        // MicroRaft forgets a leader late.
        if (!isLeader() && timing.isLeaderSilent()) {
            return Optional.empty();
        }
        return Optional.ofNullable(node.getTerm().getLeaderEndpoint()).map(endpoint -> ((Voter) endpoint).id());
    }

    /**
     * Appends an operation to the log, or refuses it if this seat is not the leader or cannot
     * accept it now. Calls {@code done} once: for an applied entry, only after this member has
     * synced it.
     */
    public void propose(Operation operation, Consumer<OperationResult> done) {
        if (ended || !isLeader() || !isOpen() || (parked && !operation.isInternal())) {
            done.accept(new OperationResult.Refused(OperationResult.Reason.NO_LEADER));
            return;
        }
        // A single voter applies at once, but acts on a seal or a failure only after a sync. Nothing
        // else bounds its log meanwhile.
        if (sealing || stateMachine.hasStopped()) {
            done.accept(new OperationResult.Refused(OperationResult.Reason.SEALED));
            return;
        }
        int bytes = OperationCodec.bytes(operation);
        if (pendingBytes > 0 && pendingBytes + bytes > PENDING_BYTES_LIMIT) {
            done.accept(new OperationResult.Refused(OperationResult.Reason.BUSY));
            return;
        }
        pendingBytes += bytes;
        sealing = operation instanceof Operation.Seal;
        replication.onPropose(operation);
        boolean[] returned = {false};
        var _ = node.<OperationResult>replicate(operation).whenComplete((outcome, failure) -> {
            pendingBytes -= bytes;
            OperationResult result = failure == null ? outcome.getResult() : resultOf(failure, returned[0]);
            if (operation instanceof Operation.Seal && !(result instanceof OperationResult.Applied)) {
                sealing = false;
            }
            if (result instanceof OperationResult.Applied applied) {
                afterStored(applied.at().index(), () -> done.accept(result));
            } else {
                executor.whenIdle(() -> done.accept(result));
            }
        });
        returned[0] = true;
    }

    /** Whether the group has begun to serve. */
    boolean isOpen() {
        return stateMachine.lastApplied() >= Generation.OPENING_INDEX || !generation.isFirst();
    }

    /** Whether the group may have begun to serve with this seat in its quorum. */
    public boolean mayHaveServed() {
        return !generation.isFirst() || log.lastIndex() >= Generation.OPENING_INDEX;
    }

    public Packet.LogEnd logEnd() {
        long last = log.lastIndex();
        return new Packet.LogEnd(
                generation.group(), generation.number(), node.getTerm().getTerm(), log.termAt(last), last);
    }

    /** Returns the registers with the unapplied entries too, because those may be committed. */
    public Registers withUnappliedEntries() {
        return stateMachine.withEntries(log.unapplied());
    }

    /** Returns the voters of each later generation that may have begun unknown to this seat. */
    public Stream<List<String>> possibleSuccessors() {
        // If this seat was the last leader, no other seat can have committed its seal.
        return log.unapplied().values().stream()
                .filter(entry -> entry instanceof Operation.Seal && !ledLast)
                .map(seal -> ((Operation.Seal) seal).voters());
    }

    public long logBytes() {
        return stateMachine.appliedBytes();
    }

    public Registers registers() {
        return stateMachine.registers();
    }

    /**
     * @param appended whether the operation reached the log. Then it may be committed even if
     *     MicroRaft reports "not leader": another voter may have the entry, and be elected
     */
    private static OperationResult resultOf(Throwable failure, boolean appended) {
        if (appended) {
            return new OperationResult.Unknown();
        }
        return failure instanceof CannotReplicateException
                ? new OperationResult.Refused(OperationResult.Reason.BUSY)
                : failure instanceof NotLeaderException
                        ? new OperationResult.Refused(OperationResult.Reason.NO_LEADER)
                        : new OperationResult.Unknown();
    }

    private void onStateMachineEvent(RegisterStateMachine.Event event) {
        afterStored(stateMachine.lastApplied(), () -> {
            if (ended) {
                return;
            }
            switch (event) {
                case FIRST_APPLIED -> {
                    listener.onFirstCommit();
                    if (generation.isFirst() && isLeader()) {
                        var _ = node.replicate(new Operation.NoOp());
                    }
                }
                case LOG_FULL -> {
                    if (isLeader() && !sealing) {
                        listener.onLogFull();
                    }
                }
                case FAILED -> listener.onFailed(stateMachine.failure());
                case SEALED -> {
                    replication.sendRemainingLog();
                    listener.onSealed(stateMachine.seal(), stateMachine.registers());
                }
            }
        });
    }

    /** Stops this Raft node for good. Operations in flight end as unknown. */
    public void end() {
        if (!ended) {
            var _ = node.terminate();
            ended = true;
            replication.reset();
            executor.end();
        }
    }

    @Override
    public String toString() {
        return self.id() + " in " + generation + ", term " + node.getTerm().getTerm() + ", leader " + leader();
    }
}
