package dev.carabiner.sim;

import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientWebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The few methods of Vert.x that a client's link and a member's operations call, on a simulated loop. Others throw. */
public final class SimVertx {
    private SimVertx() {}

    public static Context context(SimContext loop) {
        return proxy(ContextInternal.class, (self, method, args) -> switch (method.getName()) {
            case "runOnContext" -> {
                loop.run(() -> handle(args[0], null));
                yield null;
            }
            case "succeededFuture" -> Future.succeededFuture(args[0]);
            case "unwrap" -> self;
            case "get" -> null;
            default -> throw new AssertionError("not simulated: " + method);
        });
    }

    /** Returns a Vert.x whose callers are all on this loop, and open no sockets. */
    public static Vertx on(SimContext loop) {
        return on(loop, () -> {
            throw new AssertionError(loop + " opens a socket");
        });
    }

    public static Vertx on(SimContext loop, Supplier<ClientWebSocket> sockets) {
        Context context = context(loop);
        List<Timers.Timer> timers = new ArrayList<>();
        return proxy(Vertx.class, (self, method, args) -> switch (method.getName()) {
            case "getOrCreateContext" -> context;
            case "createWebSocketClient" -> proxy(WebSocketClient.class, (client, webSocket, none) -> sockets.get());
            case "setPeriodic" -> {
                repeat(loop, Duration.ofMillis((long) args[0]), args[1]);
                yield Long.MAX_VALUE; // No simulation closes a link, so none cancels this.
            }
            case "setTimer" -> {
                timers.add(loop.after(Duration.ofMillis((long) args[0]), () -> handle(args[1], 0L)));
                yield timers.size() - 1L;
            }
            case "cancelTimer" -> {
                timers.get(Math.toIntExact((long) args[0])).cancel();
                yield true;
            }
            default -> throw new AssertionError("not simulated: " + method);
        });
    }

    /** Calls a {@link Handler} that a proxy has got as an argument. */
    @SuppressWarnings("unchecked") // A proxy sees no types.
    public static void handle(Object handler, @Nullable Object event) {
        ((Handler<Object>) handler).handle(event);
    }

    private static void repeat(SimContext loop, Duration interval, Object handler) {
        loop.runAfter(interval, () -> {
            repeat(loop, interval, handler);
            handle(handler, 0L);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler methods) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, methods));
    }
}
