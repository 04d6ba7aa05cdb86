package dev.carabiner.internal.gateway.ws;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.access.Authenticator;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.gateway.ClientSide;
import dev.carabiner.internal.gateway.RequestAuthenticator;
import dev.carabiner.internal.gateway.Sender;
import dev.carabiner.internal.gateway.limits.ClientRates;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import dev.carabiner.internal.operations.Session;
import dev.carabiner.internal.settings.AuthOptions;
import dev.carabiner.ordering.CongestedQueue;
import dev.carabiner.ordering.LeaseOp;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.stream.Stream;

/** Adapts the backlog of a socket, with the intake that fills it, to the ordering rule's contract. */
public final class SocketQueue implements SocketIntake.Outlet {
    private final List<LeaseOp> left = new ArrayList<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private boolean hasRoom;

    private SocketQueue() {}

    /** With a rate, the socket is congested by that. Without one, by its requests in flight. */
    public static CongestedQueue withRate(OptionalInt rate) {
        return CongestedQueue.of(arrivals -> new SocketQueue().drain(rate, arrivals));
    }

    private List<LeaseOp> drain(OptionalInt rate, List<LeaseOp> arrivals) {
        SocketLimits limits = new SocketLimits(
                65_536,
                SocketTimeouts.DEFAULT,
                new ClientRates(rate, rate),
                BacklogBudget.ofHeap(),
                ResponseBudget.ofHeap(() -> {}),
                EventDispatcher.ofHeap());
        SocketIntake intake = new SocketIntake(
                JsonFrames.plain(), principal(), limits, new ReadBackpressure(() -> {}, () -> {}), this);
        hasRoom = rate.isPresent();
        intake.add(Stream.concat(LeaseOp.fillers(LeaseOp.ACQUIRE, 10).stream(), arrivals.stream())
                .map(request -> JsonObject.of("id", 1, "op", request.op(), "args", request.args())
                        .encode())
                .toList());
        hasRoom = true;
        intake.onRoom();
        while (!timers.isEmpty()) {
            timers.remove().run();
        }
        return left;
    }

    static SocketPrincipal principal() {
        SocketPrincipal principal = new SocketPrincipal(
                (caller, events) -> unused(Session.class),
                new Sender(
                        new ClientSide(Optional.of("127.0.0.1"), "test", false, Optional.empty(), ""),
                        Optional.of(Caller.anybody("test")),
                        Optional.empty(),
                        new RequestAuthenticator(Authenticator.open(unused(Vertx.class), AuthOptions.OPEN)
                                .result())));
        principal.start((event, data) -> {});
        return principal;
    }

    private static <T> T unused(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            throw new AssertionError("the intake called " + method);
        }));
    }

    @Override
    public boolean hasRoom() {
        return hasRoom;
    }

    @Override
    public void begin(ParsedMessage message, RequestAdmission admission) {
        left.add(LeaseOp.of(message.op(), message.args()));
    }

    /** A request that the rate limit refuses has left the backlog too. A cancelled one has no arguments. */
    @Override
    public void refuse(Subprotocol.Request request, OperationFailure why) {
        if (!request.args().isEmpty()) {
            left.add(LeaseOp.of(request.op(), request.args()));
        }
    }

    @Override
    public void after(long nanos, Runnable action) {
        timers.add(action);
    }
}
