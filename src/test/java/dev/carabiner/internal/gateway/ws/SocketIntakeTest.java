package dev.carabiner.internal.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.limits.ClientRates;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class SocketIntakeTest implements SocketIntake.Outlet {
    private static final String LARGE = "{\"id\":1,\"op\":\"ping\"}" + " ".repeat(50_000);

    private final SocketLimits limits = new SocketLimits(
            65_536,
            SocketTimeouts.DEFAULT,
            new ClientRates(OptionalInt.empty(), OptionalInt.empty()),
            new BacklogBudget(100_000),
            ResponseBudget.ofHeap(() -> {}),
            EventDispatcher.ofHeap());
    private final List<String> outcomes = new ArrayList<>();
    private boolean hasRoom;

    @Test
    void largeMessages_oneOnEachOfManyBusySockets_areRefusedBeyondTheBudget() {
        for (int i = 0; i < 10; i++) {
            socket().add(List.of(LARGE));
        }
        assertThat(outcomes).isEqualTo(Collections.nCopies(8, "too_many"));

        hasRoom = true;
        socket().add(List.of(LARGE));
        assertThat(outcomes).endsWith("ping");
    }

    private SocketIntake socket() {
        return new SocketIntake(
                JsonFrames.plain(), SocketQueue.principal(), limits, new ReadBackpressure(() -> {}, () -> {}), this);
    }

    @Override
    public boolean hasRoom() {
        return hasRoom;
    }

    @Override
    public void begin(ParsedMessage message, RequestAdmission admission) {
        outcomes.add(message.op());
    }

    @Override
    public void refuse(Subprotocol.Request request, OperationFailure why) {
        outcomes.add(why.code().label());
    }

    @Override
    public void after(long nanos, Runnable action) {}
}
