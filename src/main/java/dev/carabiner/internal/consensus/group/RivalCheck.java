package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.state.Answer;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import java.time.Duration;
import java.util.Optional;

/**
 * Has another group commit an entry, before this member gives up its own group for it. What that
 * group says of itself proves nothing: a leader that wakes from a pause still leads by its clock,
 * although its group may have ended long ago.
 */
public final class RivalCheck {
    /** An answer that takes longer is no proof any more. This member may have stood still meanwhile. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    /** Changes nothing, for no member has this id. Every release applies it, also in a parked group. */
    private static final Operation PROBE = new Operation.Forget("");

    private final PacketSender sender;
    private Optional<Question> open = Optional.empty();
    /** Counts downwards, because {@code PendingOperations} has the positive numbers. */
    private long lastCall;

    private record Question(String leader, Generation generation, long askedNanos) {}

    public RivalCheck(PacketSender sender) {
        this.sender = sender;
    }

    /** Asks the leader of another group for a commit, unless a question is open. */
    public void ask(String leader, Generation generation, long nowNanos) {
        if (!isAsking(nowNanos)) {
            open = Optional.of(new Question(leader, generation, nowNanos));
            sender.send(leader, new Packet.Call(--lastCall, generation.group(), generation.number(), PROBE));
        }
    }

    /** Whether this call asks for a proof while this member may give way itself. Else both groups could end. */
    public boolean refuses(Packet.Call call, long nowNanos) {
        return PROBE.equals(call.operation()) && isAsking(nowNanos);
    }

    private boolean isAsking(long nowNanos) {
        return open.filter(question -> nowNanos - question.askedNanos() < TIMEOUT.toNanos())
                .isPresent();
    }

    /** Takes any reply. Returns the generation that has just committed; empty if the reply proves nothing. */
    public Optional<Generation> answered(String from, Packet.Reply reply, long nowNanos) {
        if (reply.id() != lastCall || !isAsking(nowNanos)) {
            return Optional.empty();
        }
        Optional<Question> asked = open.filter(question -> question.leader().equals(from));
        end();
        return asked.filter(question -> reply.answer() instanceof Answer.Applied)
                .map(Question::generation);
    }

    /** Drops the question, because it was asked for a group that this member has left. */
    public void end() {
        open = Optional.empty();
    }
}
