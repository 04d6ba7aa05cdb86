package dev.carabiner.sim.service;

import dev.carabiner.ErrorCode;
import dev.carabiner.Leader;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.protocol.NamesPage;
import dev.carabiner.internal.protocol.RenewalTimeout;
import dev.carabiner.internal.protocol.RenewedAll;
import dev.carabiner.internal.protocol.ServedRequests;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.sim.locks.Call;
import dev.carabiner.sim.locks.Demand;
import dev.carabiner.sim.locks.LockHistory;
import dev.carabiner.sim.locks.Outcome;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The link of a production holder. Records each call, so that the checks see it. */
final class SimulationLink implements LockLink {
    private final SimulationCluster cluster;
    private final LockHistory history;
    private final Route route;
    private final LongSupplier clock;
    private final Function<LeaseRequest, Demand> demandOf;

    // Owned by the simulation, which has one thread.
    private final Map<String, Asker> askers = new HashMap<>();

    private OptionalLong servedNanos;

    private record Asker(Demand demand, LeaseKey key) {}

    /** Carries calls to a member, and their answers back. */
    interface Route {
        /** The id of the member that the next call goes to. */
        String member();

        /** Runs {@code serve} at that member. The result completes on the holder's context. */
        <T> Future<T> send(Call call, long waitMillis, BiFunction<SimulationNode, LockLink, Future<T>> serve);

        void listen(Listener listener);
    }

    /** The route of a holder inside a member. */
    record Inside(SimulationNode node, LockLink link) implements Route {
        @Override
        public String member() {
            return node.id();
        }

        @Override
        public <T> Future<T> send(Call call, long waitMillis, BiFunction<SimulationNode, LockLink, Future<T>> serve) {
            return serve.apply(node, link);
        }

        @Override
        public void listen(Listener listener) {
            link.listen(listener);
        }
    }

    /**
     * @param clock that of the holder
     * @param demandOf finds what the application asked for; called once for each lease id
     */
    SimulationLink(
            SimulationCluster cluster, Route route, LongSupplier clock, Function<LeaseRequest, Demand> demandOf) {
        this.cluster = cluster;
        this.history = cluster.history();
        this.route = route;
        this.clock = clock;
        this.servedNanos = OptionalLong.of(clock.getAsLong());
        this.demandOf = demandOf;
    }

    @Override
    public String subject() {
        return "";
    }

    @Override
    public Future<Grant> acquire(LeaseRequest request, long waitMillis, List<LockOptions.Held> holding) {
        askers.computeIfAbsent(
                request.key().leaseId().value(), first -> new Asker(demandOf.apply(request), request.key()));
        Call call = call(Call.Kind.ACQUIRE, request.key());
        call.request = Optional.of(request);
        call.millis = waitMillis;
        return send(
                call,
                waitMillis,
                link -> link.acquire(request, waitMillis),
                grant -> Outcome.granted(grant.token().value(), grant.waitedMillis()));
    }

    @Override
    public Future<Long> renew(LeaseKey key, FencingToken token, Duration timeout) {
        Call call = call(Call.Kind.RENEW, key);
        call.token = token.value();
        return send(
                call,
                extraMillis(timeout),
                link -> link.renew(key, token, timeout),
                ttl -> Outcome.renewed(token.value(), ttl));
    }

    @Override
    public int bulkBytes() {
        return Integer.MAX_VALUE;
    }

    /** Records a call for each lease. The first one stands for the request on its route. */
    @Override
    public Future<RenewedAll> renewAll(List<GrantId> grants, Duration timeout) {
        List<Call> calls = new ArrayList<>();
        for (GrantId grant : grants) {
            Call call = call(Call.Kind.RENEW, grant.key());
            call.token = grant.token().value();
            calls.add(call);
        }
        Future<RenewedAll> response = route.send(calls.get(0), extraMillis(timeout), (node, link) -> {
            calls.forEach(call -> call.arrivedNanos = history.now());
            Future<RenewedAll> answer = link.renewAll(grants, timeout);
            for (int i = 0; i < calls.size(); i++) {
                Call call = calls.get(i);
                Future<Outcome> _ = node.track(
                        call, extraMillis(timeout), ttlOf(answer, i).map(ttl -> Outcome.renewed(call.token, ttl)));
            }
            return answer;
        });
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            ttlOf(response, i).onComplete((ttl, failure) -> heard(call, failure));
        }
        return response;
    }

    private static Future<Long> ttlOf(Future<RenewedAll> answer, int index) {
        return answer.map(all -> all.outcomes().get(index))
                .compose(one -> one instanceof RenewedAll.Succeeded kept
                        ? Future.succeededFuture(kept.ttlMillis())
                        : Future.failedFuture(((RenewedAll.Failed) one).why()));
    }

    @Override
    public Future<Void> release(LeaseKey key, FencingToken token) {
        Call call = call(Call.Kind.RELEASE, key);
        call.token = token.value();
        return send(call, 0, link -> link.release(key, token), released -> Outcome.ok(token.value()));
    }

    @Override
    public Future<Long> renewFor(LeaseKey key, FencingToken token, long ttlMillis) {
        Call call = call(Call.Kind.RENEW, key);
        call.token = token.value();
        call.millis = ttlMillis;
        return send(call, 0, link -> link.renewFor(key, token, ttlMillis), ttl -> Outcome.renewed(token.value(), ttl));
    }

    @Override
    public Future<Void> releaseAfter(LeaseKey key, FencingToken token, long afterMillis) {
        Call call = call(Call.Kind.RELEASE, key);
        call.token = token.value();
        call.millis = afterMillis;
        return send(call, 0, link -> link.releaseAfter(key, token, afterMillis), released -> Outcome.ok(token.value()));
    }

    @Override
    public Future<Void> downgrade(LeaseKey key, FencingToken token) {
        Call call = call(Call.Kind.DOWNGRADE, key);
        call.token = token.value();
        return send(call, 0, link -> link.downgrade(key, token), shared -> Outcome.ok(token.value()));
    }

    /** No simulated hold is beyond the limit. */
    @Override
    public Future<Void> checkHold(LeaseKey unused, long millis) {
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> cancel(LeaseKey key) {
        return send(call(Call.Kind.CANCEL, key), 0, link -> link.cancel(key), cancelled -> Outcome.ok(0));
    }

    /** Empty if the holder gave up before it had asked under this id. It cancels the id all the same. */
    private Optional<Asker> asker(String leaseId) {
        return Optional.ofNullable(askers.get(leaseId));
    }

    private Call call(Call.Kind kind, LeaseKey key) {
        Optional<Demand> demand = asker(key.leaseId().value()).map(Asker::demand);
        Call call = history.call(demand.map(known -> known.name).orElse("a holder"), kind, key, route.member());
        demand.ifPresent(known -> known.calls.add(call));
        cluster.scheduler().detail(call::toString);
        return call;
    }

    private <T> Future<T> send(
            Call call, long waitMillis, Function<LockLink, Future<T>> operation, Function<T, Outcome> outcome) {
        return route.send(call, waitMillis, (node, link) -> {
                    call.arrivedNanos = history.now();
                    Future<T> answer = operation.apply(link);
                    var _ = node.track(call, waitMillis, answer.map(outcome));
                    return answer;
                })
                .onComplete((result, failure) -> heard(call, failure));
    }

    private void heard(Call call, @Nullable Throwable failure) {
        cluster.scheduler().detail(() -> call + ": " + (failure == null ? call.outcome.orElseThrow() : failure));
        // A connection that fails hides the answer of the member.
        if (!(failure instanceof SimulationSocket.Closed)) {
            call.receivedNanos = Optional.of(history.now());
        }
        if (ServedRequests.includes("lock." + call.kind.name().toLowerCase(Locale.ROOT), failure)) {
            servedNanos = OptionalLong.of(clock.getAsLong());
        }
        if (failure instanceof OperationFailure refusal && refusal.code() == ErrorCode.LOST) {
            reportedLost(call.key.leaseId().value());
        }
    }

    private void reportedLost(String leaseId) {
        asker(leaseId).ifPresent(asker -> asker.demand().reportedLost(asker.key(), history.now()));
    }

    @Override
    public OptionalLong servedNanos() {
        return servedNanos;
    }

    @Override
    public void listen(Listener listener) {
        route.listen(new Listener() {
            @Override
            public void lost(String leaseId, long token, Lease.Loss how, String reason) {
                cluster.scheduler().detail(() -> leaseId + " token " + token + " is reported as " + how);
                reportedLost(leaseId);
                listener.lost(leaseId, token, how, reason);
            }

            @Override
            public void reconnected() {
                listener.reconnected();
            }
        });
    }

    @Override
    public Future<List<Leader>> holders(String lock) {
        throw noObservers();
    }

    @Override
    public Future<List<Leader>> watch(String lock) {
        throw noObservers();
    }

    @Override
    public Future<NamesPage> names(String prefix, String after) {
        throw noObservers();
    }

    @Override
    public void unwatch(String lock) {
        throw noObservers();
    }

    private static UnsupportedOperationException noObservers() {
        return new UnsupportedOperationException("simulated applications observe no election");
    }

    /** Returns how much later than usual the answer to a renewal may come. */
    private static long extraMillis(Duration timeout) {
        return timeout.minus(RenewalTimeout.DEFAULT).toMillis();
    }
}
