package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import java.util.Optional;

/** Proposes the operations that other members forward to this leader, and replies to them. */
public record ForwardedCalls(LeaderDuties duties, RivalCheck rival, OutageRecovery recovery, PacketSender sender) {
    /**
     * Proposes a call in the seat of the generation that it names. Refuses it without such a seat,
     * during an {@link OutageRecovery}, or if it announces the leave of a voter that is still
     * needed. Also refuses another group's probe while this member's own is in flight.
     */
    public void serve(String from, Packet.Call call, Optional<Seat> seat, long nowNanos) {
        boolean needed = call.operation() instanceof Operation.Forget forget
                && forget.member().equals(from)
                && !duties.allowsLeave(from, seat, nowNanos);
        boolean refused = rival.refuses(call, nowNanos) || recovery.refuses(call.operation()) || needed;
        seat.filter(ownSeat -> !refused)
                .ifPresentOrElse(
                        ownSeat -> propose(ownSeat, from, call),
                        () -> sender.send(
                                from,
                                new Packet.Reply(
                                        call.id(), new OperationResult.Refused(OperationResult.Reason.NO_LEADER))));
    }

    private void propose(Seat ownSeat, String from, Packet.Call call) {
        int voterIndex = ownSeat.generation().voters().indexOf(from);
        Operation operation = voterIndex < 0 || call.operation().isInternal()
                ? call.operation()
                : new Operation.Requested(voterIndex, call.id(), call.operation());
        ownSeat.propose(operation, result -> sender.send(from, new Packet.Reply(call.id(), result)));
    }
}
