package dev.carabiner.sim.service;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.operations.CoordinatorLink;
import dev.carabiner.internal.operations.LockOperations;
import dev.carabiner.internal.operations.SessionLeases;
import dev.carabiner.internal.protocol.BreakArgs;
import dev.carabiner.internal.protocol.Broken;
import dev.carabiner.internal.protocol.CheckArgs;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.protocol.LockDocument;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.ReleaseArgs;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimMembers.SimMember;
import dev.carabiner.sim.locks.Call;
import dev.carabiner.sim.locks.LockHistory;
import dev.carabiner.sim.locks.Outcome;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One life of a member as its gateways see it, with a check of the time limits that they promise
 * to callers.
 */
final class SimulationNode {
    /** How long calls may be late after their member has stood still. */
    private static final long BOUND_NANOS = SimulationProfile.ANSWER_LIMIT.toNanos();

    private final SimMember member;
    private final LockMember locks;
    private final LockOperations operations;
    private final LockHistory history;
    private final SimulationProfile profile;

    // Owned by the simulation, which has one thread.
    private final List<Pending> pending = new ArrayList<>();
    private final Map<Future<Grant>, LeaseKey> acquires = new LinkedHashMap<>();
    private final Map<SessionLeases, List<Call>> renewals = new HashMap<>();
    private boolean retired;
    private long resumedNanos = Long.MIN_VALUE;
    private Optional<String> overdue = Optional.empty();

    private record Pending(Call call, long boundNanos) {}

    SimulationNode(SimMember member, LockMember locks, LockHistory history, SimulationProfile profile) {
        this.member = member;
        this.locks = locks;
        this.operations = new LockOperations(locks, member.membership());
        this.history = history;
        this.profile = profile;
    }

    SimMember member() {
        return member;
    }

    LockMember locks() {
        return locks;
    }

    String id() {
        return member.id();
    }

    SimContext context() {
        return member.context();
    }

    boolean hasJoined() {
        return member.joined().succeeded();
    }

    @Override
    public String toString() {
        return id();
    }

    /** Tracks an acquire; runs on this member's context. */
    Future<Outcome> acquire(Call call, Future<Grant> granted, long waitMillis) {
        call.arrivedNanos = history.now();
        return track(
                call,
                waitMillis,
                granted.map(grant -> Outcome.granted(grant.token().value(), grant.waitedMillis())));
    }

    /**
     * Connects a client. The simulation ignores loss events on its socket, because they are
     * only hints.
     */
    SessionLeases connect() {
        return new SessionLeases(locks, operations, loss -> {});
    }

    /** Notes that a client has closed its socket. */
    void closed(SessionLeases socket) {
        socket.closedByClient();
        socket.close();
        renewals.getOrDefault(socket, List.of()).forEach(call -> call.closedNanos = Optional.of(history.now()));
    }

    Future<Grant> ask(SessionLeases socket, LeaseRequest request, long waitMillis, boolean closes) {
        if (retired) {
            return Future.failedFuture(LockFailures.unavailable("this member is leaving; ask another one"));
        }
        return asked(request.key(), socket.acquire(request, waitMillis, closes));
    }

    /** Notes the acquire of a client, which {@link #retire} sends to another member. */
    Future<Grant> asked(LeaseKey key, Future<Grant> granted) {
        acquires.put(granted, key);
        granted.onComplete(end -> acquires.remove(granted));
        return granted;
    }

    /** Creates the link of a production holder to this member. */
    CoordinatorLink link(LockBounds bounds) {
        CoordinatorLink link = new CoordinatorLink(Principal.ANYBODY, bounds, this::id, Optional.empty());
        link.joined(locks, member.membership());
        return link;
    }

    boolean isRetired() {
        return retired;
    }

    /**
     * Sends callers to other members, as a leaving member does: waits keep their places, and open
     * requests are answered.
     */
    void retire() {
        retired = true;
        locks.coordinator().reclaimer().reclaimAll();
        // Do not use Map.copyOf: its order differs between processes, and the same seed must give
        // the same run.
        new LinkedHashMap<>(acquires)
                .forEach((granted, key) -> locks.coordinator().redirect(key, granted));
    }

    Future<Outcome> renew(SessionLeases socket, Call call, Optional<Duration> ttl) {
        call.arrivedNanos = history.now();
        renewals.computeIfAbsent(socket, first -> new ArrayList<>()).add(call);
        RenewArgs args = new RenewArgs(call.key.lock(), call.key.leaseId(), call.meant(), ttl);
        return track(
                call,
                0,
                socket.renew(args, Principal.ANYBODY)
                        .map(renewed ->
                                Outcome.renewed(renewed.token(), renewed.ttl().toMillis())));
    }

    Future<Outcome> release(SessionLeases socket, Call call) {
        return track(
                call,
                0,
                socket.release(new ReleaseArgs(args(call), Duration.ofMillis(call.millis)), Principal.ANYBODY)
                        .map(released -> Outcome.ok(released.token())));
    }

    Future<Outcome> downgrade(Call call) {
        return track(
                call, 0, operations.downgrade(args(call), Principal.ANYBODY).map(shared -> Outcome.ok(shared.token())));
    }

    Future<Outcome> cancel(SessionLeases socket, Call call) {
        return track(call, 0, socket.cancel(args(call), Principal.ANYBODY).map(cancelled -> Outcome.ok(0)));
    }

    private static LeaseArgs args(Call call) {
        return new LeaseArgs(call.key.lock(), call.key.leaseId(), call.meant());
    }

    Future<Outcome> get(Call call) {
        return track(
                call,
                0,
                operations
                        .get(call.key.lock(), Principal.ANYBODY)
                        .map(document -> Outcome.document(document.holders().stream()
                                .map(LockDocument.Holder::token)
                                .toList())));
    }

    Future<Outcome> check(Call call) {
        CheckArgs args = new CheckArgs(call.key.lock(), call.token);
        return track(
                call,
                0,
                operations
                        .check(args)
                        .map(checked -> Outcome.document(checked.current() ? List.of(call.token) : List.of())));
    }

    /** Breaks the lease with this id, or all leases of the lock. */
    Future<Outcome> breakLeases(Call call, Optional<LeaseId> leaseId) {
        BreakArgs args = new BreakArgs(call.key.lock(), leaseId, List.of(), "simulated");
        return track(
                call,
                0,
                operations
                        .breakLeases(args)
                        .map(broken -> Outcome.document(broken.leases().stream()
                                .map(Broken.Lease::token)
                                .toList())));
    }

    /** Notes that the caller has gone, so that no time limit applies any more. */
    void callerGone(Call call, LeaseKey key, Future<Grant> granted) {
        pending.removeIf(open -> open.call() == call);
        call.abandonedNanos = Optional.of(history.now());
        locks.coordinator().callerGone(key, granted);
    }

    /** Records the outcome of a call, and checks that it comes in time. */
    Future<Outcome> track(Call call, long waitMillis, Future<Outcome> outcome) {
        Duration limit = profile.answerLimit(Duration.ofNanos(history.now()));
        long bound = context().nanoTime() + waitMillis * 1_000_000 + limit.toNanos();
        Pending open = new Pending(call, bound);
        pending.add(open);
        return outcome.recover(failure -> Future.succeededFuture(failure(failure)))
                .onSuccess(end -> {
                    if (pending.remove(open)) {
                        look(open, end.toString());
                    }
                    call.outcome = Optional.of(end);
                    call.answeredNanos = history.now();
                });
    }

    private static Outcome failure(Throwable cause) {
        if (cause instanceof OperationFailure failure) {
            return Outcome.failure(failure.code().label(), String.valueOf(failure.getMessage()));
        }
        throw new AssertionError("a failure that no caller can be told of", cause);
    }

    void resumed() {
        resumedNanos = context().nanoTime();
    }

    /**
     * The first call that was not answered in time; calls are not late while the member itself
     * is paused.
     */
    Optional<String> overdue() {
        if (!context().isPaused() && !context().isKilled()) {
            pending.forEach(open -> look(open, "no answer"));
        }
        return overdue;
    }

    private void look(Pending open, String end) {
        long now = context().nanoTime();
        boolean excused = resumedNanos != Long.MIN_VALUE && now - resumedNanos <= BOUND_NANOS;
        if (now - open.boundNanos() > 0 && !excused && overdue.isEmpty()) {
            overdue = Optional.of(open.call() + ": " + end + ", " + (now - open.boundNanos()) / 1_000_000
                    + " ms after its bound, at " + history.now() / 1e9);
        }
    }

    /** The number of waits and calls that this member still has to finish. */
    int underWay() {
        return locks.coordinator().waiting() + pending.size();
    }

    /** Describes those waits and calls, for people. */
    String unrest() {
        return id() + " (waits " + locks.coordinator().waiting() + ", calls "
                + pending.stream().map(Pending::call).toList() + ")";
    }
}
