package dev.carabiner.internal.entities;

import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the messages of one context to the entities of one name. All messages of a key that are in
 * flight take the same route. When the route changes, later messages wait here until the earlier
 * ones are settled. Messages that a host has returned are sent first. Owned by that context.
 *
 * <p>A stopping partition may take only calls of steps. This class sends the earlier messages of
 * the same key ahead of such a call, so the order holds between a verticle and the steps of its
 * entities.
 */
public final class EntitySender {
    /** How many messages may be unsettled, whether they wait or not. */
    private static final int OPEN_LIMIT = 100_000;

    private final Ports ports;
    private final EntityRoutes routes;
    private final Map<String, KeyQueue> queues = new HashMap<>();
    private final Set<KeyQueue> withoutRoute = new LinkedHashSet<>();
    private final Set<Call> waitingCallsOfSteps = new LinkedHashSet<>();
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
        /** The message was not delivered, and the caller still waits. */
        RETURNED
    }

    /** A message and its caller. A port. */
    public interface Outgoing {
        String key();

        long timeoutMillis();

        /** The step of an entity that sends the message, if any. */
        Optional<Step> step();

        /**
         * Sends the message once. Messages to one member arrive in order.
         *
         * @return completes later, on the sender's context and within the time-out; never fails
         */
        Future<Fate> sendTo(String memberId, long opening, int depth, long timeoutMillis);

        /** Tells the caller that the message was not delivered. */
        void refuse(String why);
    }

    private static final class Call {
        final Outgoing message;
        final long number;
        final long sinceNanos;
        final int depth;
        Timers.Timer timer = () -> {};

        Call(Outgoing message, long number, long sinceNanos) {
            this.message = message;
            this.number = number;
            this.sinceNanos = sinceNanos;
            this.depth = message.step().map(Step::callDepth).orElse(0);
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
        this.routes = new EntityRoutes(
                ports,
                () -> !withoutRoute.isEmpty(),
                () -> List.copyOf(withoutRoute).forEach(this::flush));
    }

    /** Sends a message. Refuses it if it must wait and {@code maxWaiting} messages already do. */
    public void submit(Outgoing message, int maxWaiting) {
        KeyQueue known = queues.get(message.key());
        EntityRoutes.Route route = routes.of(message.key());
        Call call = new Call(message, ++lastNumber, ports.ticker().nanoTime());
        boolean goes = route != null
                && route.admits(call.depth)
                && (known == null || (known.waiting.isEmpty() && route.equals(known.route)));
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
        message.step().ifPresent(step -> step.callBegan(call.sinceNanos));
        if (goes) {
            send(queue, call, Objects.requireNonNull(route), message.timeoutMillis());
        } else {
            park(queue, call);
            flush(queue);
        }
    }

    /** Refuses the waiting calls of steps to these keys, because no host is left for them. */
    public void refuseCallsOfSteps(Predicate<String> keys) {
        refuseWaiting(
                waitingCallsOfSteps.stream()
                        .filter(call -> keys.test(call.message.key()))
                        .toList(),
                "the last host of these entities is closing");
    }

    private void send(KeyQueue queue, Call call, EntityRoutes.Route route, long timeoutMillis) {
        queue.route = route;
        queue.sent++;
        call.message
                .sendTo(route.memberId(), route.opening().number(), call.depth, timeoutMillis)
                .onSuccess(fate -> {
                    queue.sent--;
                    if (fate == Fate.RETURNED || fate == Fate.UNKNOWN) {
                        routes.forget(queue.key, route);
                    }
                    if (fate != Fate.RETURNED) {
                        settle(call);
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
            leaving = ports.whenLeft().apply(this::refuseAllWaiting);
        }
        if (call.depth > 0) {
            waitingCallsOfSteps.add(call);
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

    private void refuseAllWaiting() {
        refuseWaiting(
                queues.values().stream()
                        .flatMap(queue -> queue.waiting.values().stream())
                        .toList(),
                "this member has left the cluster");
    }

    private void refuseWaiting(List<Call> calls, String why) {
        Set<KeyQueue> changed = new LinkedHashSet<>();
        for (Call call : calls) {
            KeyQueue queue = Objects.requireNonNull(queues.get(call.message.key()));
            unpark(queue, call);
            changed.add(queue);
        }
        changed.forEach(this::flush);
        calls.forEach(call -> refuse(call, why));
    }

    private void unpark(KeyQueue queue, Call call) {
        if (--waiting == 0) {
            leaving.cancel();
        }
        queue.waiting.remove(call.number);
        waitingCallsOfSteps.remove(call);
        call.timer.cancel();
    }

    private void settle(Call call) {
        open--;
        call.message.step().ifPresent(Step::callEnded);
    }

    private void refuse(Call call, String why) {
        settle(call);
        call.message.refuse(why);
    }

    private void flush(KeyQueue queue) {
        if (queue.sent > 0) {
            return;
        }
        if (!queue.waiting.isEmpty()) {
            EntityRoutes.Route route = routes.of(queue.key);
            if (route != null) {
                admitted(queue, route).forEach(call -> resume(queue, call, route));
            }
        }
        if (queue.sent == 0 && !queue.waiting.isEmpty()) {
            withoutRoute.add(queue);
            routes.search();
            return;
        }
        if (!withoutRoute.isEmpty()) {
            withoutRoute.remove(queue);
        }
        if (queue.sent == 0) {
            queues.remove(queue.key, queue);
        }
    }

    /** Returns the waiting messages up to the last one that the route admits. */
    private static List<Call> admitted(KeyQueue queue, EntityRoutes.Route route) {
        return queue.waiting.descendingMap().values().stream()
                .filter(call -> route.admits(call.depth))
                .findFirst()
                .map(last ->
                        List.copyOf(queue.waiting.headMap(last.number, true).values()))
                .orElse(List.of());
    }

    private void resume(KeyQueue queue, Call call, EntityRoutes.Route route) {
        unpark(queue, call);
        if (call.number > queue.delivered) {
            send(queue, call, route, leftMillis(call));
        } else {
            // In a task of its own, because the caller may send again.
            ports.timers()
                    .after(
                            Duration.ZERO,
                            () -> refuse(
                                    call,
                                    "the host was busy or out of reach, and a later message has overtaken this one"));
        }
    }
}
