package dev.carabiner.client;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.holder.lease.Outage;
import dev.carabiner.internal.protocol.ServedRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The pending calls, oldest first. Pure; owned by the context of the link. */
final class Calls {
    private final int limit;
    private final int waitLimit;
    private final Map<Long, Request> pending = new LinkedHashMap<>();
    /** The same calls by the end of their waits, so that timeout checks skip those that wait. */
    private final NavigableMap<WaitEnd, Request> byWaitEnd = new TreeMap<>();

    private final Map<Long, Request> renewals = new HashMap<>();
    private final SendWindow window = new SendWindow();
    private final DrainingCalls draining = new DrainingCalls();
    /** The calls of counters that wait for {@link #resumeAt}: those that were refused, and all later ones. */
    private final Map<Long, Request> paused = new TreeMap<>();

    private long pauseEndNanos;
    private int waits;
    private int cancels;
    private long lastId;

    /** When a member last granted, renewed or released a lease. */
    private OptionalLong succeededNanos = OptionalLong.empty();

    /** When the last of the {@link ServedRequests} ended; at first, when the client connected. */
    private OptionalLong servedNanos = OptionalLong.empty();

    private record WaitEnd(long nanos, long id) implements Comparable<WaitEnd> {
        @Override
        public int compareTo(WaitEnd other) {
            return nanos == other.nanos ? Long.compare(id, other.id) : Long.signum(nanos - other.nanos);
        }
    }

    /**
     * @param limit the most pending calls; a tenth is reserved for operations that do not wait.
     *     Cancels have their own count, because all waits may be cancelled at once. Renewals have
     *     their own too, so that no other call can crowd them out.
     */
    Calls(int limit) {
        this.limit = limit;
        this.waitLimit = limit - limit / 10;
    }

    /**
     * Adds a call.
     *
     * @return its id
     * @throws OperationFailure {@code too_many} if the limit is reached
     */
    long add(Request request) {
        if (request.cancels() && cancels >= limit) {
            throw tooMany("calls of lock.cancel", cancels, limit);
        }
        int alike = request.renews() ? renewals.size() : pending.size() - cancels - renewals.size();
        if (!request.cancels() && alike >= limit) {
            throw tooMany("calls", alike, limit);
        }
        if (request.mayWait() && waits >= waitLimit) {
            throw tooMany("calls of " + request.op(), waits, waitLimit);
        }
        return addUnbounded(request);
    }

    /** Adds one of the client's own requests, which the limit does not affect. */
    long addUnbounded(Request request) {
        pending.put(++lastId, request);
        byWaitEnd.put(new WaitEnd(request.waitEndNanos(), lastId), request);
        offer(lastId, request);
        waits += request.mayWait() ? 1 : 0;
        cancels += request.cancels() ? 1 : 0;
        if (request.renews()) {
            renewals.put(lastId, request);
        }
        return lastId;
    }

    private void offer(long id, Request request) {
        if (draining.holdsBack(id, request)) {
            return;
        }
        if (!paused.isEmpty() && request.isForCounter()) {
            paused.put(id, request);
        } else {
            window.add(id, request);
        }
    }

    /** Takes back the at-most-once calls that the leaving member has not begun, and returns the ids of the others. */
    List<Long> drain(Set<String> begun) {
        return drainIf((id, call) -> begun.contains(id.toString()));
    }

    /** Leaves the at-most-once calls in flight to the socket that the client abandons, and returns their ids. */
    List<Long> drainSent() {
        return drainIf((id, call) -> call.isSent());
    }

    private List<Long> drainIf(BiPredicate<Long, Request> mayHaveBegun) {
        List<Long> awaited = new ArrayList<>();
        pending.forEach((id, call) -> {
            if (!call.isAtMostOnce() || draining.contains(id, call)) {
                return;
            }
            if (mayHaveBegun.test(id, call)) {
                draining.add(id, call);
                awaited.add(id);
            } else {
                call.takeBack();
            }
        });
        return awaited;
    }

    /** Removes and returns the calls that the ended socket has carried, and that must not be repeated. */
    List<Request> removeUnrepeatable() {
        List<Long> ids = all().stream()
                .filter(call -> call.getValue().isSent()
                        && !call.getValue().isRetryable()
                        && !draining.contains(call.getKey(), call.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        return ids.stream().flatMap(id -> remove(id).stream()).toList();
    }

    private static OperationFailure tooMany(String what, int count, int limit) {
        return new OperationFailure(
                ErrorCode.TOO_MANY, what + ": " + (count + 1) + " in flight (expected: at most " + limit + ")");
    }

    /** Removes a call that has ended; empty if it was removed before. */
    Optional<Request> remove(long id) {
        Optional<Request> removed = Optional.ofNullable(pending.remove(id));
        removed.ifPresent(request -> {
            byWaitEnd.remove(new WaitEnd(request.waitEndNanos(), id));
            window.remove(id);
            paused.remove(id);
            draining.remove(id, request, window::add);
            waits -= request.mayWait() ? 1 : 0;
            cancels -= request.cancels() ? 1 : 0;
            renewals.remove(id);
        });
        return removed;
    }

    /** Removes a call that a member has refused; empty if it was removed before, or will be sent again. */
    Optional<Request> removeRefused(long id, OperationFailure refusal, long nowNanos) {
        Request call = pending.get(id);
        if (call == null) {
            return Optional.empty();
        }
        if (ServedRequests.includes(call.op(), refusal)) {
            servedNanos = OptionalLong.of(nowNanos);
        }
        Optional<Duration> pause = call.pauseAfter(refusal, nowNanos);
        if (pause.isEmpty()) {
            return remove(id);
        }
        call.takeBack();
        window.remove(id);
        draining.remove(id, call, window::add);
        if (paused.isEmpty()) {
            pauseEndNanos = nowNanos + pause.get().toNanos();
        }
        paused.put(id, call);
        return Optional.empty();
    }

    /** Puts the paused calls back into the backlog, if their pause is over. */
    void resumeAt(long nowNanos) {
        if (!paused.isEmpty() && nowNanos - pauseEndNanos >= 0) {
            paused.forEach(window::add);
            paused.clear();
        }
    }

    /** Removes all calls that meet the condition, and returns them in order. */
    List<Request> removeIf(Predicate<Request> condition) {
        List<Request> removed = new ArrayList<>();
        for (Map.Entry<Long, Request> call : all()) {
            if (condition.test(call.getValue())) {
                remove(call.getKey()).ifPresent(removed::add);
            }
        }
        return removed;
    }

    /** Removes the longest of the calls that have been sent. */
    Optional<Request> removeLongest() {
        return all().stream()
                .filter(call -> call.getValue().isSent())
                .max(Comparator.comparingInt(call -> call.getValue().length()))
                .flatMap(call -> remove(call.getKey()));
    }

    /** Removes and returns the calls for which the client gives up waiting. */
    List<Request> removeOverAt(long nowNanos) {
        List<Request> removed = new ArrayList<>();
        while (!byWaitEnd.isEmpty() && byWaitEnd.firstEntry().getValue().isOverAt(nowNanos)) {
            remove(byWaitEnd.firstKey().id()).ifPresent(removed::add);
        }
        return removed;
    }

    /** Removes and returns the acquires and messages that this outage has outlasted. */
    List<Request> removeWaitsOverAt(Outage outage, long nowNanos) {
        List<Long> over = byWaitEnd.entrySet().stream()
                .takeWhile(call -> nowNanos - outage.giveUpNanos(call.getKey().nanos()) >= 0)
                .filter(call -> call.getValue().mayWait())
                .map(call -> call.getKey().id())
                .toList();
        return over.stream().flatMap(id -> remove(id).stream()).toList();
    }

    OptionalLong servedNanos() {
        return servedNanos;
    }

    void onFirstConnection(long nowNanos) {
        servedNanos = OptionalLong.of(nowNanos);
    }

    /** Removes a call that has succeeded on the abandoned socket, but only if it is a renewal. */
    Optional<Request> removeRenewal(long id, long nowNanos) {
        if (!renewals.containsKey(id)) {
            return Optional.empty();
        }
        servedNanos = OptionalLong.of(nowNanos);
        return remove(id);
    }

    /** Removes a call that has succeeded; empty if it was removed before. */
    Optional<Request> removeServed(long id, long nowNanos) {
        Optional<Request> served = remove(id);
        if (served.filter(call -> call.acquires() || call.isUrgent()).isPresent()) {
            succeededNanos = OptionalLong.of(nowNanos);
        }
        if (served.filter(call -> ServedRequests.includes(call.op(), null)).isPresent()) {
            servedNanos = OptionalLong.of(nowNanos);
        }
        return served;
    }

    /**
     * Whether the current member should have responded to one of the calls by now. A member that
     * works through a burst may be late: a failover would send the whole burst again.
     *
     * @param limit how late a response may be
     */
    boolean anyOverdueAt(long nowNanos, Duration limit) {
        if (isBurst() && succeededNanos.isPresent() && nowNanos - succeededNanos.getAsLong() <= limit.toNanos()) {
            return false;
        }
        return byWaitEnd.entrySet().stream()
                .takeWhile(call -> call.getValue().isLateAt(nowNanos, limit))
                .anyMatch(call -> call.getValue().isOverdueAt(nowNanos, limit)
                        && !window.holdsBack(call.getKey().id())
                        && !draining.contains(call.getKey().id(), call.getValue()));
    }

    /** Whether a failover would send much work again. */
    boolean isBurst() {
        return pending.size() > SendWindow.SIZE
                || pending.values().stream().mapToInt(Request::weight).sum() > SendWindow.SIZE;
    }

    /** Whether a renewal that the current socket has carried meets the condition. */
    boolean anyRenewalInFlight(Predicate<Request> condition) {
        return renewals.entrySet().stream()
                .anyMatch(call -> !window.holdsBack(call.getKey()) && condition.test(call.getValue()));
    }

    /** Whether a call was sent over the current socket, and has no response yet. */
    boolean anyInFlight() {
        return pending.size() > window.backlog();
    }

    /** Whether the calls are few and were not sent before {@code nanos}, so likely to end soon. */
    boolean areFewAndNewerThan(long nanos) {
        return pending.size() <= SendWindow.SIZE
                && pending.values().stream().noneMatch(call -> call.wasSentBefore(nanos));
    }

    /** Whether the next call to send is a renewal, release or downgrade. */
    boolean isNextUrgent() {
        return window.hasUrgent();
    }

    /** Puts all calls back into the backlog, for a new socket. */
    void startOver() {
        window.clear();
        paused.clear();
        pending.forEach(this::offer);
    }

    /** The call to send now, with its id; see {@link SendWindow#takeNext}. */
    Optional<Map.Entry<Long, Request>> takeNext() {
        return window.takeNext().map(id -> Map.entry(id, Objects.requireNonNull(pending.get(id))));
    }

    /** See {@link SendWindow#takePing}. */
    boolean takePing() {
        return window.takePing();
    }

    void onPingResponse() {
        window.onPingResponse();
    }

    /** Whether the backlog still has calls that an earlier socket has carried. */
    boolean holdsBackRetries() {
        return window.oldest().map(pending::get).filter(Request::isSent).isPresent();
    }

    /** A copy of all calls with their ids, in order. */
    List<Map.Entry<Long, Request>> all() {
        return List.copyOf(pending.entrySet());
    }
}
