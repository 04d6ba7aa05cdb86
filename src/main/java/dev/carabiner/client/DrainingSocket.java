package dev.carabiner.client;

import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.protocol.LockFailures;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Takes the last responses to at-most-once calls from a socket that the client no longer sends on. */
final class DrainingSocket implements MemberSocket.Listener {
    private final Ticker ticker;
    private final Calls calls;
    private final Set<Long> awaited;
    private final Runnable onSettled;

    DrainingSocket(Ticker ticker, Calls calls, List<Long> awaited, Runnable onSettled) {
        this.ticker = ticker;
        this.calls = calls;
        this.awaited = new LinkedHashSet<>(awaited);
        this.onSettled = onSettled;
    }

    @Override
    public void opened(MemberSocket socket) {}

    @Override
    public void onMessage(MemberSocket socket, String text) {
        var _ = takes(ServerMessage.parse(text));
    }

    /** Passes a message on to its call, and returns whether it was one of the awaited responses. */
    boolean takes(ServerMessage message) {
        int before = awaited.size();
        if (message instanceof ServerMessage.Result reply) {
            take(reply.id()).ifPresent(call -> call.succeed(reply.result()));
        } else if (message instanceof ServerMessage.Failure error) {
            error.id()
                    .filter(awaited::remove)
                    .flatMap(id -> calls.removeRefused(id, error.failure(), ticker.nanoTime()))
                    .ifPresent(call -> call.refuse(error.failure()));
        }
        onSettled.run();
        return awaited.size() < before;
    }

    boolean isSettled() {
        return awaited.isEmpty();
    }

    @Override
    public void ended(MemberSocket socket, CloseReason closeReason) {
        List.copyOf(awaited)
                .forEach(id -> take(id).ifPresent(call -> call.fail(LockFailures.unavailable(closeReason.toString()))));
        onSettled.run();
    }

    /** Other calls have moved to the next socket, under the same ids. */
    private Optional<Request> take(long id) {
        return awaited.remove(id) ? calls.remove(id) : Optional.empty();
    }
}
