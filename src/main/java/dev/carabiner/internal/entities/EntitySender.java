package dev.carabiner.internal.entities;

import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the messages of one context to the entities of one name. All messages of a key that are in
 * flight take the same route. When that changes, the later ones wait here until the earlier ones
 * are settled, and those that came back go first. Owned by that context.
 */
public final class EntitySender {
    /** How many messages may be unsettled, whether they wait or not. */
    private static final int OPEN_LIMIT = 100_000;

    private final Ports ports;
    private final EntityRoutes routes;
    private final Map<String, KeyQueue> queues = new HashMap<>();
    private final Set<KeyQueue> withoutRoute = new LinkedHashSet<>();
    private long lastNumber;
    private int open;
    private int waiting;
    private Timers.Timer leaving = () -> {};

    /**
     * What a sender needs.
     *
     * @param openings asks a member; the future completes later, on the sender's context
     * @param whenLeft runs a task there when this member has left, whose timers then end; returns what cancels that
     */
    public record Ports(
            Supplier<RingView> ring,
            Function<String, Future<Openings>> openings,
            Function<Runnable, Timers.Timer> whenLeft,
            Timers timers,
            Ticker ticker) {}

    /** What became of one attempt to send. */
    public enum Fate {
        /** The message was delivered, and the caller has the outcome. */
        DELIVERED,
        /** The message may have been delivered, and the caller is notified. */
        UNKNOWN,
        /** The message was not delivered, and the caller is notified. */
        REFUSED,
        /** It was not, and the caller still waits. */
        RETURNED
    }

    /** A message and its caller. A port. */
    public interface Outgoing {
        String key();

        long timeoutMillis();

        /**
         * Sends the message once. Messages to one member arrive in order.
         *
         * @return completes later, on the sender's context and within the time-out; never fails
         */
        Future<Fate> sendTo(String memberId, long opening, long timeoutMillis);

        /** Tells the caller that the message was not delivered. */
        void refuse(String why);
    }

    private static final class Call {
        final Outgoing message;
        final long number;
        final long sinceNanos;
        Timers.Timer timer = () -> {};

        Call(Outgoing message, long number, long sinceNanos) {
            this.message = message;
            this.number = number;
            this.sinceNanos = sinceNanos;
        }
    }

    /** The unsettled messages of one key. */
    private static final class KeyQueue {
        final String key;
        final NavigableMap<Long, Call> waiting = new TreeMap<>();
        EntityRoutes.@Nullable Route route;
        int sent;
        /** The number of the last message that may have been delivered. */
        long delivered;

        KeyQueue(String key) {
            this.key = key;
        }
    }

    public EntitySender(Ports ports) {
        this.ports = ports;
        this.routes = new EntityRoutes(ports, () -> !withoutRoute.isEmpty(), () -> List.copyOf(withoutRoute)
                .forEach(this::flush));
    }

    /** Sends a message. Refuses it if it has to wait, and so many do already. */
    public void submit(Outgoing message, int maxWaiting) {
        KeyQueue known = queues.get(message.key());
        EntityRoutes.Route route = routes.of(message.key());
        boolean goes = route != null && (known == null || (known.waiting.isEmpty() && route.equals(known.route)));
        if (open >= OPEN_LIMIT) {
            message.refuse("messages in flight: " + open + " (expected: fewer; wait for some to complete)");
            return;
        }
        if (!goes && waiting >= maxWaiting) {
            message.refuse("messages that wait for a host: " + waiting + " (expected: fewer than maxWaiting)");
            return;
        }
        open++;
        KeyQueue queue = queues.computeIfAbsent(message.key(), KeyQueue::new);
        Call call = new Call(message, ++lastNumber, ports.ticker().nanoTime());
        if (goes) {
            send(queue, call, Objects.requireNonNull(route), message.timeoutMillis());
        } else {
            park(queue, call);
            flush(queue);
        }
    }

    private void send(KeyQueue queue, Call call, EntityRoutes.Route route, long timeoutMillis) {
        queue.route = route;
        queue.sent++;
        call.message.sendTo(route.memberId(), route.opening(), timeoutMillis).onSuccess(fate -> {
            queue.sent--;
            if (fate == Fate.RETURNED || fate == Fate.UNKNOWN) {
                routes.forget(queue.key, route);
            }
            if (fate != Fate.RETURNED) {
                open--;
                queue.delivered = Math.max(queue.delivered, fate == Fate.REFUSED ? 0 : call.number);
            } else {

                park(queue, call);
            }
            flush(queue);
        });
    }

    private long leftMillis(Call call) {
        return Math.max(1, call.message.timeoutMillis() - (ports.ticker().nanoTime() - call.sinceNanos) / 1_000_000);
    }

    private void park(KeyQueue queue, Call call) {
        if (waiting++ == 0) {
            leaving = ports.whenLeft().apply(this::refuseWaiting);
        }
        queue.waiting.put(call.number, call);
        call.timer = ports.timers().after(Duration.ofMillis(leftMillis(call)), () -> {
            unpark(queue, call);
            flush(queue);
            refuse(
                    call,
                    "no host took the message within " + call.message.timeoutMillis()
                            + " ms (expected: a member that hosts these entities, and a quorum)");
        });
    }

    private void refuseWaiting() {
        List<Call> all = new ArrayList<>();
        for (KeyQueue queue : List.copyOf(queues.values())) {
            all.addAll(queue.waiting.values());
            List.copyOf(queue.waiting.values()).forEach(call -> unpark(queue, call));
            flush(queue);
        }
        all.forEach(call -> refuse(call, "this member has left the cluster"));
    }

    private void unpark(KeyQueue queue, Call call) {
        if (--waiting == 0) {
            leaving.cancel();
        }
        queue.waiting.remove(call.number);
        call.timer.cancel();
    }

    private void refuse(Call call, String why) {
        open--;
        call.message.refuse(why);
    }

    private void flush(KeyQueue queue) {
        if (queue.sent > 0) {
            return;
        }
        if (!queue.waiting.isEmpty()) {
            EntityRoutes.Route route = routes.of(queue.key);
            if (route == null) {
                withoutRoute.add(queue);
                routes.search();
                return;
            }
            List.copyOf(queue.waiting.values()).forEach(call -> resume(queue, call, route));
        }
        if (!withoutRoute.isEmpty()) {
            withoutRoute.remove(queue);
        }
        if (queue.sent == 0) {
            queues.remove(queue.key, queue);
        }
    }

    private void resume(KeyQueue queue, Call call, EntityRoutes.Route route) {
        unpark(queue, call);
        if (call.number > queue.delivered) {
            send(queue, call, route, leftMillis(call));
        } else {
            // In a task of its own, because the caller may send again.
            var unused = ports.timers()
                    .after(
                            Duration.ZERO,
                            () -> refuse(
                                    call,
                                    "the host was busy or out of reach, and a later message has overtaken this one"));
        }
    }
}
