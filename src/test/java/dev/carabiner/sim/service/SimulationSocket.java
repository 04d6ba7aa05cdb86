package dev.carabiner.sim.service;

import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.locks.Call;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The route of a production holder in a client. Messages are delayed and keep their order. If a
 * connection ends, its member has died or an answer is overdue, the calls in flight fail, and any member is tried next.
 */
final class SimulationSocket implements SimulationLink.Route {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(4);

    /** A client pings its member, and so notices a death that no closing socket tells of. */
    private static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(3);

    private final SimulationCluster cluster;
    private final SimScheduler scheduler;
    private final SimulationProfile profile;
    private final SimContext context;

    // Owned by the simulation, which has one thread.
    private LockLink.Listener listener = (leaseId, token, how, reason) -> {};
    private Optional<Connection> connection = Optional.empty();

    /** A failure that no member sent. The holder counts it as {@code unavailable}. */
    static final class Closed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Closed() {
            super("no connection", null, false, false);
        }
    }

    SimulationSocket(SimulationCluster cluster, SimulationProfile profile, SimContext context) {
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.profile = profile;
        this.context = context;
    }

    @Override
    public String member() {
        if (connection.isEmpty()) {
            connection = cluster.anyRunning().map(Connection::new);
        }
        return connection.map(open -> open.node.id()).orElse("no member");
    }

    @Override
    public <T> Future<T> send(Call call, long waitMillis, BiFunction<SimulationNode, LockLink, Future<T>> serve) {
        return connection
                .map(open -> open.send(call, waitMillis, serve))
                .orElseGet(() -> Future.failedFuture(new Closed()));
    }

    @Override
    public void listen(LockLink.Listener only) {
        listener = only;
    }

    /** Ends the connection if it goes to this member. Runs on the client's context. */
    void disconnected(SimulationNode node) {
        if (connection.filter(open -> open.node == node).isPresent()) {
            disconnect();
        }
    }

    /** Ends the connection. Runs on the client's context. */
    void disconnect() {
        connection.ifPresent(open -> {
            connection = Optional.empty();
            open.close();
            List.copyOf(open.unanswered).forEach(answer -> answer.tryFail(new Closed()));
            listener.reconnected();
        });
    }

    /** Lets the member notice that the client has ended. */
    void died() {
        connection.ifPresent(Connection::close);
    }

    private final class Connection {
        private final SimulationNode node;
        private final LockLink link;
        private final List<Promise<?>> unanswered = new ArrayList<>();
        private final Map<Call, Future<Grant>> acquires = new LinkedHashMap<>();
        private long thereNanos;
        private long backNanos;

        Connection(SimulationNode node) {
            this.node = node;
            this.link = node.link(SimulationApplication.BOUNDS);
            link.listen((leaseId, token, how, reason) -> back(() -> listener.lost(leaseId, token, how, reason)));
            ping();
        }

        private void ping() {
            boolean silent = node.context().isKilled();
            var _ = context.after(SILENCE_TIMEOUT, () -> {
                if (connection.filter(this::equals).isPresent()) {
                    if (silent) {
                        disconnect();
                    } else {
                        ping();
                    }
                }
            });
        }

        <T> Future<T> send(Call call, long waitMillis, BiFunction<SimulationNode, LockLink, Future<T>> serve) {
            Promise<T> answer = Promise.promise();
            unanswered.add(answer);
            var overdue = context.after(ANSWER_TIMEOUT.plusMillis(waitMillis), SimulationSocket.this::disconnect);
            there(() -> {
                if (node.isRetired()) {
                    back(SimulationSocket.this::disconnect);
                } else {
                    Future<T> served = serve.apply(node, link);
                    keepIfAcquire(call, served);
                    served.onComplete(outcome -> back(() -> answer.handle(outcome)));
                }
            });
            return answer.future().onComplete(outcome -> {
                unanswered.remove(answer);
                overdue.cancel();
            });
        }

        @SuppressWarnings("unchecked") // The kind of the call tells the type.
        private void keepIfAcquire(Call call, Future<?> served) {
            if (call.kind == Call.Kind.ACQUIRE) {
                Future<Grant> granted = node.asked(call.key, (Future<Grant>) served);
                acquires.put(call, granted);
                granted.onComplete(end -> acquires.remove(call));
            }
        }

        void close() {
            there(() ->
                    new LinkedHashMap<>(acquires).forEach((call, granted) -> node.callerGone(call, call.key, granted)));
        }

        private void there(Runnable task) {
            thereNanos = deliver(node.context(), thereNanos, task);
        }

        private void back(Runnable task) {
            backNanos = deliver(context, backNanos, () -> {
                if (connection.filter(this::equals).isPresent()) {
                    task.run();
                }
            });
        }

        private long deliver(SimContext to, long lastNanos, Runnable task) {
            long arrival = Math.max(
                    lastNanos + 1,
                    scheduler.nowNanos() + profile.socketDelay(scheduler).toNanos());
            to.runAfter(Duration.ofNanos(arrival - scheduler.nowNanos()), task);
            return arrival;
        }
    }
}
